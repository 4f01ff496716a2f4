package kontor.sdk;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kontor.sdk.spi.Aggregate;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.TransactionWrites;
import kontor.sdk.words.Change;
import kontor.sdk.words.Field;
import kontor.sdk.words.Noun;
import kontor.sdk.words.NumberField;
import kontor.sdk.words.Sort;
import kontor.sdk.words.Where;

/**
 * Reads and writes entities: {@code db.create($.Account, account)}. Each call is a recorded step. A call that is
 * refused throws a {@link KontorException} with the code given below.
 */
public final class Db {
    private static final Set<String> TAKEN = Code.ids(Code.ENTITY_EXISTS, Code.VALUE_TAKEN);

    Db() {}

    /**
     * Creates an entity and returns it. An entity without an id gets a new one. Refused if the id (KON-2409) or a
     * {@link Unique} value (KON-2411) is taken.
     */
    public <E> E create(Noun<E> noun, E entity) {
        return Run.current().create(noun, entity);
    }

    /**
     * Creates an entity unless its id or one of its {@link Unique} values is taken, and returns whether it was created.
     * Use it to do something only once, under any concurrency:
     * {@code if (db.tryCreate($.Offer, offer)) send($.Email.send, mail)}.
     */
    public <E> boolean tryCreate(Noun<E> noun, E entity) {
        try {
            create(noun, entity);
            return true;
        } catch (KontorException refusal) {
            if (!TAKEN.contains(refusal.code())) {
                throw refusal;
            }
            return false;
        }
    }

    /** Returns the entity with this id. Refused (KON-2404) if there is none. */
    public <E> E get(Noun<E> noun, String id) {
        return Run.current().get(noun.type(), id);
    }

    /** Returns the entity with this id, or empty if there is none. */
    public <E> Optional<E> find(Noun<E> noun, String id) {
        return Run.current().find(noun, id);
    }

    /**
     * Returns the entity with this id together with its version, without reserving it. Refused (KON-2404) if there is none. A condition on that
     * version makes a later write an optimistic lock.
     */
    public <E> Versioned<E> versioned(Noun<E> noun, String id) {
        return Run.current().versioned(noun, id);
    }

    /** Returns the time at which the entity with this id was created. Refused (KON-2404) if there is no such entity. */
    public Instant createdAt(Noun<?> noun, String id) {
        return Run.current().createdAt(noun, id);
    }

    /** Applies the changes to an entity and returns its new state. Refused (KON-2404) if there is no such entity. */
    @SafeVarargs
    public final <E> E update(Noun<E> noun, String id, Change<E>... changes) {
        return Run.current().update(noun, id, Arrays.asList(changes));
    }

    /**
     * Applies the changes to an entity if it meets the condition, and returns its new state. Returns empty if it does not,
     * or if there is no such entity. The entity itself tests the condition, so no other write can come between the test and
     * the changes: {@code db.tryUpdate($.Order, id, where($.Order.status.is(HELD)), $.Order.status.to(PAID))}.
     */
    @SafeVarargs
    public final <E> Optional<E> tryUpdate(Noun<E> noun, String id, Where<E> where, Change<E>... changes) {
        return Run.current().tryUpdate(noun, id, where, Arrays.asList(changes));
    }

    /**
     * Replaces an entity by a function of it, and returns its new state. No other write can come between the read and the change:
     * {@code db.modify($.Debtor, id, debtor -> new Debtor(id, Math.max(0, debtor.owed() - cents)))}.
     *
     * <p>The function is called again if the entity has changed meanwhile, so it must only compute (KON-2542), and must keep the id
     * (KON-2422). Refused (KON-2404) if there is no such entity.
     */
    public <E> E modify(Noun<E> noun, String id, UnaryOperator<E> change) {
        return Run.current().modify(noun, id, change);
    }

    /**
     * Changes up to 500 entities in one serializable transaction: all changes happen, or none.
     *
     * <pre>{@code
     * db.atomically(tx -> {
     *     tx.update($.Wallet, from, $.Wallet.cents.minus(cents));
     *     tx.update($.Wallet, to, $.Wallet.cents.plus(cents));
     * });
     * }</pre>
     *
     * <p>The body only collects conditions and changes, reads with {@link Transaction#get}, and must take no other step (KON-2542). If an entity
     * refuses its part, nothing is changed, and a {@link TransactionRefusedException} names the entity and the reason. A transaction
     * waits for others that use the same entities; it is never refused because of them.
     */
    public Committed atomically(Consumer<Transaction> body) {
        return Run.current().atomically(writes -> body.accept(new Transaction(writes)));
    }

    /** Applies the changes to an entity, or creates the entity from them if it does not exist. */
    @SafeVarargs
    public final <E> E upsert(Noun<E> noun, String id, Change<E>... changes) {
        return Run.current().upsert(noun, id, Arrays.asList(changes));
    }

    /** Creates the entity, or replaces the state of the one that has its id. */
    public <E> E upsert(Noun<E> noun, E entity) {
        return Run.current().put(noun, entity);
    }

    /** Deletes an entity but keeps its history. Refused (KON-2404) if there is no such entity. */
    public <E> void delete(Noun<E> noun, String id) {
        Run.current().delete(noun, id);
    }

    /**
     * Forgets a person permanently: all their {@link Personal} values read as null in rows, histories, messages, runs
     * and backups. The entity remains unless it is also deleted.
     *
     * <p>Make this the rule's last step, because a run whose record has lost data cannot be replayed.
     */
    public void forget(Noun<?> noun, String id) {
        Run.current().forget(noun, id);
    }

    /** Returns all entities of a noun. Refused (KON-2301) if there are more than 10,000: use {@link Do#each}. */
    public <E> List<E> list(Noun<E> noun) {
        return list(noun, new Where<>(List.of()));
    }

    /**
     * Returns the matching entities, ordered by id. Refused (KON-2301) if there are more than 10,000: use
     * {@link Do#each}.
     */
    public <E> List<E> list(Noun<E> noun, Where<E> where) {
        return Run.current().list(noun, where, List.of(), 0);
    }

    /** Returns the first {@code limit} matching entities in the given order. */
    public <E> List<E> list(Noun<E> noun, Where<E> where, Sort<E> sort, int limit) {
        return Run.current().list(noun, where, List.of(sort), limit);
    }

    /** Returns the first matching entity in the given order, or empty if none matches. */
    public <E> Optional<E> first(Noun<E> noun, Where<E> where, Sort<E> sort) {
        return list(noun, where, sort, 1).stream().findFirst();
    }

    /** Returns the number of entities of a noun. */
    public long count(Noun<?> noun) {
        return Run.current().count(noun, new Where<>(List.of()));
    }

    /** Returns the number of matching entities. */
    public <E> long count(Noun<E> noun, Where<E> where) {
        return Run.current().count(noun, where);
    }

    /** Returns the sum of a field over the matching entities. Missing values count as 0. */
    public <E, T extends Number> BigDecimal sum(NumberField<E, T> field, Where<E> where) {
        return Run.current().aggregate(Aggregate.SUM, field, where).orElse(BigDecimal.ZERO);
    }

    /** Returns the smallest value of a field among the matching entities, or empty if none has a value. */
    public <E, T extends Number> Optional<BigDecimal> min(NumberField<E, T> field, Where<E> where) {
        return Run.current().aggregate(Aggregate.MIN, field, where);
    }

    /** Returns the largest value of a field among the matching entities, or empty if none has a value. */
    public <E, T extends Number> Optional<BigDecimal> max(NumberField<E, T> field, Where<E> where) {
        return Run.current().aggregate(Aggregate.MAX, field, where);
    }

    /**
     * Counts the matching entities for each value of a field, largest count first. Entities without a value are counted
     * under the key {@code "null"}. Refused (KON-2301) if there are more than 10,000 groups.
     */
    public <E> Map<String, Long> countBy(Field<E, ?> group, Where<E> where) {
        return Run.current().countBy(group, where);
    }

    /** Sums a field over the matching entities, for each value of another field. Groups are as in {@link #countBy}. */
    public <E, T extends Number> Map<String, BigDecimal> sumBy(
            NumberField<E, T> field, Field<E, ?> group, Where<E> where) {
        return Run.current().sumBy(field, group, where);
    }

    /**
     * Runs a semantic search: returns the matching entities whose {@link Searchable} fields are most similar to the
     * embedding, best match first.
     */
    public <E> List<Found<E>> search(Noun<E> noun, Embedding embedding, Where<E> where, int limit) {
        return Run.current().search(noun, embedding, where, limit);
    }

    /** Embeds a text, and runs a semantic search with its embedding. */
    public <E> List<Found<E>> search(Noun<E> noun, String text, Where<E> where, int limit) {
        return search(noun, Run.current().embed(text), where, limit);
    }

    // These types are nested, so that they cannot collide with a business's own noun Transaction.

    /**
     * Collects the conditions and changes of a transaction. Those for one entity are evaluated in the order in which they
     * were added, and become one event of its history.
     */
    public static final class Transaction {
        private final TransactionWrites writes;

        private Transaction(TransactionWrites writes) {
            this.writes = writes;
        }

        /**
         * Reads an entity as part of the transaction, with the changes that the body has added so far. The body is executed again if the
         * entity changes before the commit. The transaction is refused (KON-2417) if there is no such entity.
         */
        public <E> E get(Noun<E> noun, String id) {
            return writes.get(noun, id);
        }

        /** Requires that an entity exists (KON-2417), and includes it in the result. */
        public <E> void require(Noun<E> noun, String id) {
            writes.require(noun, id, new Where<>(List.of()));
        }

        /** Requires that an entity exists (KON-2417) and meets a condition (KON-2416). */
        public <E> void require(Noun<E> noun, String id, Where<E> where) {
            writes.require(noun, id, where);
        }

        /**
         * Creates an entity, and returns its id. An entity without an id gets a new one. The transaction is refused if the id
         * (KON-2409) or a {@link Unique} value (KON-2411) is taken.
         */
        public <E> String create(Noun<E> noun, E entity) {
            return writes.create(noun, entity);
        }

        /** Applies the changes to an entity. The transaction is refused (KON-2417) if there is no such entity. */
        @SafeVarargs
        public final <E> void update(Noun<E> noun, String id, Change<E>... changes) {
            writes.update(noun, id, Arrays.asList(changes));
        }

        /** Applies the changes to an entity, or creates the entity from them if it does not exist. */
        @SafeVarargs
        public final <E> void upsert(Noun<E> noun, String id, Change<E>... changes) {
            writes.upsert(noun, id, Arrays.asList(changes));
        }

        /** Creates the entity, or replaces the state of the one that has its id. Returns the id. */
        public <E> String upsert(Noun<E> noun, E entity) {
            return writes.put(noun, entity);
        }

        /** Deletes an entity but keeps its history. The transaction is refused (KON-2417) if there is no such entity. */
        public <E> void delete(Noun<E> noun, String id) {
            writes.delete(noun, id);
        }
    }

    /** The entities of a transaction, as of its commit. An entity that it did not name is refused with KON-2544. */
    public interface Committed {
        /** Returns an entity. Refused (KON-2410) if the transaction has deleted it. */
        <E> E get(Noun<E> noun, String id);

        /** Returns the version of an entity, which a later transaction can require. */
        long version(Noun<?> noun, String id);
    }

    /**
     * An entity as it was read.
     *
     * @param entity its state
     * @param version the number of its events
     */
    public record Versioned<E>(E entity, long version) {}

    /** Why an entity has refused a transaction. */
    public enum Reason {
        /** It does not meet the condition of a {@code require}. */
        CONDITION_NOT_MET,
        /** It would violate a constraint such as {@code @AtLeast}. */
        CONSTRAINT_VIOLATED,
        /** It does not exist. */
        MISSING,
        /** It was deleted or purged. */
        DELETED,
        /** It was to be created, but exists. */
        ID_TAKEN,
        /** Another entity has the value of one of its {@code @Unique} fields. */
        VALUE_TAKEN,
        /** Any other reason, which the exception's code names. */
        OTHER
    }

    /** An entity has refused its part of a transaction, which has therefore changed nothing. */
    public static final class TransactionRefusedException extends KontorException {
        private static final long serialVersionUID = 1L;

        private final String noun;
        private final String id;
        private final Reason reason;

        /** For the runtime: creates the refusal of an entity. */
        public TransactionRefusedException(String code, String message, String noun, String id, Reason reason) {
            super(code, message);
            this.noun = noun;
            this.id = id;
            this.reason = reason;
        }

        /** Returns the name of the entity's noun. */
        public String noun() {
            return noun;
        }

        /** Returns the entity's id. */
        public String id() {
            return id;
        }

        /** Returns why the entity has refused. */
        public Reason reason() {
            return reason;
        }
    }
}
