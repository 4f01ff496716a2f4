// Work that runs only while the page is visible.

/**
 * Calls `begin` now and whenever the page is shown again, and calls the function that it returned when the page is
 * hidden or left. A browser opens six connections to a node for all of its tabs, so hidden tabs must not hold them.
 */
export function whileShown(begin) {
  let end = null;
  const hide = () => {
    end?.();
    end = null;
  };
  const look = () => (document.hidden ? hide() : (end ??= begin()));
  const stop = new AbortController();
  document.addEventListener("visibilitychange", look, stop);
  addEventListener("pagehide", hide, stop);
  addEventListener("pageshow", look, stop);
  look();
  return () => {
    stop.abort();
    hide();
  };
}
