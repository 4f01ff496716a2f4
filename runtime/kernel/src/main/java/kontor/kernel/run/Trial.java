package kontor.kernel.run;

/** Is told, before any effect, whether a run's recorded steps fit the code that replays them. */
interface Trial {
    /** All recorded steps were asked for again. If this returns, the run goes on with the code. */
    void fits();

    /** The code asks for other steps. Never returns. */
    void differs(String reason);
}
