package kontor.sdk.spi;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stable codes of {@code docs/errors.md}, each with its HTTP status and with what it means for a run. For the
 * runtime: authors compare {@link kontor.sdk.KontorException#code()} with the text.
 *
 * <p>Stores and answers hold the text, which may also be a business's own code or one of a later release. So the static
 * methods take any text.
 */
public enum Code {
    // Configuration
    INVALID_CONFIGURATION(1001, 500, Fate.RETRIED),
    BUSINESS_NOT_LOADED(1033, 500, Fate.RETRIED),
    NOT_READY_IN_TIME(1034, 500, Fate.RETRIED),
    RELEASE_NOT_LOADED(1035, 500, Fate.RETRIED),
    UNSAFE_ADDRESS(1201, 500, Fate.RETRIED),
    HTTP_PORT_TAKEN(1202, 500, Fate.RETRIED),
    INVALID_JWT_SETTINGS(1203, 500, Fate.RETRIED),
    INVALID_CLUSTER_SETTINGS(1204, 500, Fate.RETRIED),
    CLUSTER_NOT_JOINED(1205, 500, Fate.RETRIED),
    OTHER_CLUSTER(1206, 500, Fate.RETRIED),
    CLUSTER_PORT_TAKEN(1207, 500, Fate.RETRIED),
    LEFT_BY_CLUSTER(1208, 500, Fate.RETRIED),
    FILE_NOT_UNICODE(1230, 500, Fate.RETRIED),
    NO_KEY_IN_PRODUCTION(1231, 500, Fate.RETRIED),
    LIVE_SHIPPING_WITHOUT_PAYMENTS(1232, 500, Fate.RETRIED),
    NOT_CONFIGURED(1240, 500, Fate.RETRIED),
    SETTING_MISFIT(1241, 500, Fate.RETRIED),
    INVALID_SIGN_IN_SETTINGS(1660, 500, Fate.RETRIED),

    // Businesses and rules
    WORD_OUTSIDE_RULE(1101, 500, Fate.RETRIED),
    INVALID_CRON(1102, 500, Fate.RETRIED),
    INVALID_RETRY(1103, 500, Fate.RETRIED),
    DUPLICATE_WORD(1104, 500, Fate.RETRIED),
    RECURSIVE_RECORD(1105, 500, Fate.RETRIED),
    DUPLICATE_RULE(1106, 500, Fate.RETRIED),
    VERB_NOT_LOADED(1107, 500, Fate.RETRIED),
    TWO_HANDLERS(1108, 500, Fate.RETRIED),
    BUSINESS_NOT_CREATED(1109, 500, Fate.RETRIED),
    RULE_WITHOUT_FIELD(1110, 500, Fate.RETRIED),
    NOUN_NOT_LOADED(1111, 500, Fate.RETRIED),
    LOST_RULES(1112, 500, Fate.RETRIED),
    MISPLACED_ANNOTATION(1113, 500, Fate.RETRIED),
    UNKNOWN_WAIT_FIELD(1114, 500, Fate.RETRIED),
    NAME_REUSED(1115, 500, Fate.RETRIED),
    INVALID_DEFAULT(1116, 500, Fate.RETRIED),
    INVALID_RATE(1117, 500, Fate.RETRIED),
    ENDLESS_REPLAY(1118, 500, Fate.RETRIED),
    UNREADABLE_ROWS(1119, 500, Fate.RETRIED),
    CALL_OUTSIDE_STEP(1130, 500, Fate.RETRIED),
    LOADING_REACHES_OUTSIDE(1131, 500, Fate.RETRIED),
    MISPLACED_WORD(1132, 500, Fate.RETRIED),
    MISSING_CLASS(1140, 500, Fate.RETRIED),
    UNKNOWN_ZONE(1160, 500, Fate.RETRIED),
    WEBHOOK_WORDS_TAKEN(1604, 500, Fate.RETRIED),
    WEBHOOK_NOT_CONFIGURED(1605, 500, Fate.RETRIED),
    PERSONAL_ID(1720, 500, Fate.RETRIED),
    INVALID_PERSONAL_OF(1721, 500, Fate.RETRIED),
    PERSONAL_REMOVED(1722, 500, Fate.RETRIED),

    // Flow control
    FLOW_OUT_OF_RANGE(1740, 500, Fate.RETRIED),
    CONFLICTING_OPTIONS(1741, 500, Fate.RETRIED),
    SHARED_LIMITS_DIFFER(1742, 500, Fate.RETRIED),
    CHECK_THEN_ACT(1750, 500, Fate.RETRIED),
    PRIORITY_WITHOUT_LIMIT(1751, 500, Fate.RETRIED),

    // HTTP
    MALFORMED_REQUEST(1400, 400, Fate.RETRIED),
    NOT_AUTHENTICATED(1401, 401, Fate.RETRIED),
    NOT_LOCAL(1403, 403, Fate.RETRIED),
    NOT_FOUND(1404, 404, Fate.RETRIED),
    METHOD_NOT_ALLOWED(1405, 405, Fate.RETRIED),
    ID_REUSED(1409, 409, Fate.RETRIED),
    WRONG_RUN_STATE(1410, 409, Fate.RETRIED),
    BODY_TOO_LARGE(1413, 413, Fate.RETRIED),
    HEAD_TOO_LONG(1414, 414, Fate.RETRIED),
    UNSUPPORTED_MEDIA_TYPE(1415, 415, Fate.RETRIED),
    UNKNOWN_TYPE(1421, 422, Fate.RETRIED),
    BODY_MISFIT(1422, 422, Fate.RETRIED),
    UNHANDLED_REQUEST(1423, 422, Fate.RETRIED),
    NOT_SENDABLE(1424, 422, Fate.RETRIED),
    INVALID_ID(1425, 422, Fate.RETRIED),
    NOT_SEARCHABLE(1426, 422, Fate.RETRIED),
    RATE_EXCEEDED(1429, 429, Fate.RETRIED),
    WHERE_MISFIT(1430, 422, Fate.RETRIED),
    INVALID_SORT(1431, 422, Fate.RETRIED),
    GARBLED_HEADER(1440, 400, Fate.RETRIED),
    HALF_CHARACTER(1441, 422, Fate.RETRIED),
    INVALID_PARAMETER(1442, 422, Fate.RETRIED),
    MCP_INVALID_REQUEST(1450, 400, Fate.RETRIED),
    MCP_UNSUPPORTED_VERSION(1451, 400, Fate.RETRIED),
    MCP_HEADER_MISMATCH(1452, 400, Fate.RETRIED),
    MCP_UNKNOWN_METHOD(1453, 404, Fate.RETRIED),
    MCP_UNKNOWN_TOOL(1454, 200, Fate.RETRIED),
    MCP_INVALID_PARAMETERS(1455, 400, Fate.RETRIED),
    INTERNAL_ERROR(1500, 500, Fate.RETRIED),
    NOT_SUPPORTED(1501, 501, Fate.RETRIED),
    NO_HTTP_ANSWER(1502, 502, Fate.RETRIED),
    NODE_UNAVAILABLE(1503, 503, Fate.OUTAGE),
    TOO_MANY_WAITING(1504, 503, Fate.OUTAGE),
    ANSWER_TOO_LATE(1505, 504, Fate.RETRIED),
    ISSUER_UNREACHABLE(1506, 503, Fate.RETRIED),
    SHARD_MOVED(1507, 503, Fate.OUTAGE),
    INVALID_SIGNATURE(1601, 401, Fate.RETRIED),
    STALE_SIGNATURE(1602, 401, Fate.RETRIED),
    RESERVED_SOURCE(1603, 422, Fate.RETRIED),
    UNKNOWN_SUBSCRIBED_EVENT(1610, 422, Fate.RETRIED),
    TOO_MANY_SUBSCRIPTIONS(1611, 409, Fate.RETRIED),
    SUBSCRIPTION_NOT_WRITABLE(1612, 422, Fate.RETRIED),
    NOT_PERMITTED(1650, 403, Fate.RETRIED),
    INVALID_ROLE(1651, 422, Fate.RETRIED),
    KEY_CONFLICT(1652, 409, Fate.RETRIED),
    INVALID_KEY(1653, 422, Fate.RETRIED),
    TOO_MANY_KEYS(1654, 422, Fate.RETRIED),
    KEYS_UNAVAILABLE(1655, 503, Fate.RETRIED),
    SIGN_IN_NOT_CONFIRMED(1661, 401, Fate.RETRIED),
    NO_ROLE(1662, 403, Fate.RETRIED),
    IDENTITY_PROVIDER_UNREACHABLE(1663, 503, Fate.RETRIED),

    // Command line
    EXPORT_FILE_UNUSABLE(1901, 500, Fate.RETRIED),
    UNKNOWN_ENCODING(1902, 500, Fate.RETRIED),
    UNREADABLE_IMPORT(1903, 500, Fate.RETRIED),
    ENCODING_LACKS_CHARACTERS(1904, 500, Fate.RETRIED),
    NO_RULES_UNKNOWN(1910, 500, Fate.RETRIED),
    UNREADABLE_WORKBOOK(1930, 500, Fate.RETRIED),
    WORKBOOK_TOO_LARGE(1931, 500, Fate.RETRIED),
    TOO_MUCH_FOR_WORKBOOK(1932, 500, Fate.RETRIED),
    INCOMPLETE_INSTALLATION(1950, 500, Fate.RETRIED),
    INVALID_NEW_PROJECT(1951, 500, Fate.RETRIED),
    UNREADABLE_PROJECT(1952, 500, Fate.RETRIED),
    NO_COMPILER(1953, 500, Fate.RETRIED),
    BENCH_PART_MISSING(1971, 500, Fate.RETRIED),
    BENCH_PROCESS_FAILED(1972, 500, Fate.RETRIED),

    // Steps
    TOO_MANY_ROWS(2301, 422, Fate.FINAL),
    EARLY_ANSWER_WITHOUT_CALLER(2401, 422, Fate.FINAL),
    NO_ENTITY(2404, 404, Fate.MISSING),
    ENTITY_EXISTS(2409, 409, Fate.ANSWER),
    ENTITY_DELETED(2410, 410, Fate.ANSWER),
    VALUE_TAKEN(2411, 409, Fate.ANSWER),
    OTHER_VERSION(2412, 412, Fate.ANSWER),
    MESSAGE_TOO_LARGE(2413, 422, Fate.FINAL),
    ENTITY_TOO_LARGE(2414, 413, Fate.FINAL),
    VALUE_MISFIT(2422, 422, Fate.ANSWER),
    UNHANDLED_SEND(2423, 422, Fate.RETRIED),
    MODEL_ANSWER_MISFIT(2424, 422, Fate.RETRIED),
    CHAIN_TOO_DEEP(2464, 422, Fate.FINAL),
    WAITS_FOR_ITSELF(2465, 422, Fate.FINAL),
    SLEEP_TOO_LONG(2466, 422, Fate.FINAL),
    INVALID_WAIT(2467, 422, Fate.FINAL),
    NOT_ALLOWED_IN_UNDO(2468, 422, Fate.FINAL),
    REFUSED_BY_RULE(2500, 422, Fate.ANSWER),
    ANSWER_CANCELLED(2501, 422, Fate.FINAL),
    INVALID_STEP(2510, 422, Fate.FINAL),
    WORD_IN_STEP(2511, 422, Fate.FINAL),
    STEP_FAILED(2512, 422, Fate.RETRIED),
    STEP_GAVE_UP(2513, 422, Fate.FINAL),
    STEP_RESULT_UNUSABLE(2514, 422, Fate.FINAL),
    OUTSIDE_STEP(2520, 422, Fate.FINAL),
    SECRET_IN_RESULT(2521, 422, Fate.FINAL),
    RESOURCE_IN_RULE(2522, 422, Fate.FINAL),
    BRANCHES_FAILED(2530, 422, Fate.FINAL),
    BRANCHES_TIMED_OUT(2531, 422, Fate.FINAL),
    INVALID_BRANCHES(2532, 422, Fate.FINAL),
    BRANCH_STOPPED(2533, 422, Fate.ANSWER),

    // Store
    FOLDER_IN_USE(3001, 503, Fate.OUTAGE),
    OTHER_SHARD_COUNT(3002, 503, Fate.OUTAGE),
    NEWER_FORMAT(3003, 503, Fate.OUTAGE),
    STORE_DAMAGED(3004, 503, Fate.OUTAGE),
    FOLDER_UNUSABLE(3005, 503, Fate.OUTAGE),
    BACKUP_FAILED(3006, 503, Fate.OUTAGE),
    CASSANDRA_NOT_CONNECTED(3007, 503, Fate.OUTAGE),
    WRITE_CONFLICT(3009, 503, Fate.OUTAGE),
    STORE_CLOSED(3010, 503, Fate.OUTAGE),
    OTHER_EMBEDDING_MODEL(3012, 409, Fate.RETRIED),
    INVALID_EMBEDDING(3013, 422, Fate.FINAL),
    LOG_ENTRY_DAMAGED(3014, 503, Fate.OUTAGE),
    WRITE_TOO_LARGE(3015, 422, Fate.FINAL),
    SCHEMA_OUTDATED(3016, 503, Fate.OUTAGE),
    TOO_MANY_EMBEDDING_LENGTHS(3017, 409, Fate.RETRIED),
    FENCED(3020, 503, Fate.OUTAGE),
    SQLITE_NOT_LOADED(3021, 503, Fate.OUTAGE),
    FOREIGN_WRITE_AHEAD_LOG(3071, 503, Fate.OUTAGE),
    RESTORED(3072, 503, Fate.OUTAGE),
    TOO_MANY_TOMBSTONES(3080, 503, Fate.RETRIED),
    INDEX_NOT_READY(3081, 503, Fate.OUTAGE),
    EPOCH_GRANTED_TWICE(3082, 503, Fate.OUTAGE),
    NOUN_NOT_IN_STORE(3404, 404, Fate.RETRIED),
    CONDITION_TOO_LONG(3413, 422, Fate.FINAL),
    TOO_MANY_GROUPS(3414, 422, Fate.FINAL),
    SCAN_TOO_LARGE(3415, 422, Fate.FINAL),
    FOREIGN_CURSOR(3422, 422, Fate.FINAL),
    UNKNOWN_FIELD(3430, 422, Fate.FINAL),
    INVALID_AGGREGATE(3431, 422, Fate.FINAL),
    SEARCH_TOO_LARGE(3471, 422, Fate.FINAL),
    STORE_STOPPED(3500, 503, Fate.OUTAGE),
    STORE_FAILED(3501, 503, Fate.OUTAGE),
    CASSANDRA_UNREACHABLE(3502, 503, Fate.OUTAGE),
    STORE_OVERLOADED(3503, 503, Fate.OUTAGE),
    READ_TOO_SLOW(3504, 503, Fate.RETRIED),
    DISK_FULL(3505, 503, Fate.OUTAGE),
    PERSON_FORGOTTEN(3601, 410, Fate.ANSWER),
    FORGOTTEN_WITH_WORK_LEFT(3602, 410, Fate.FINAL),
    KEY_FOLDER_UNUSABLE(3603, 503, Fate.OUTAGE),
    PERSON_KEY_MISSING(3604, 503, Fate.RETRIED),
    PLAIN_VALUES_REMAIN(3605, 409, Fate.FINAL),
    NO_PERSONAL_DATA(3606, 422, Fate.FINAL),
    WRITE_OF_FORGOTTEN(3607, 410, Fate.ANSWER),
    MASTER_KEY_UNUSABLE(3608, 503, Fate.OUTAGE),
    PLACE_AWAY(3700, 503, Fate.OUTAGE),
    PLACE_REFUSES(3701, 503, Fate.OUTAGE),
    BACKUP_KEYS_UNUSABLE(3702, 503, Fate.OUTAGE),
    BACKUP_KEYS_UNPROTECTED(3703, 503, Fate.OUTAGE),
    FORGETTING_NOT_IN_BACKUP(3704, 503, Fate.OUTAGE),
    BACKUP_BEHIND(3720, 503, Fate.OUTAGE),
    BACKUP_OF_ANOTHER(3721, 503, Fate.OUTAGE),
    NO_BACKUP(3722, 503, Fate.OUTAGE),
    BACKUP_DAMAGED(3723, 503, Fate.OUTAGE),
    MOMENT_NOT_IN_BACKUP(3724, 503, Fate.OUTAGE),
    RESTORE_FOLDER_NOT_EMPTY(3725, 503, Fate.OUTAGE),
    RESTORE_UNFINISHED(3726, 503, Fate.OUTAGE),
    NODE_PAUSED(3740, 503, Fate.OUTAGE),
    STORE_MOVED(3750, 503, Fate.FINAL),
    STORE_HALF_FILLED(3751, 503, Fate.FINAL),
    TARGET_NOT_EMPTY(3752, 409, Fate.FINAL),
    SOURCE_IN_USE(3753, 409, Fate.FINAL),
    MOVE_DIFFERS(3754, 500, Fate.FINAL),
    SOURCE_DAMAGED(3755, 500, Fate.FINAL),
    BACKUP_UNDER_WAY(3770, 503, Fate.OUTAGE),
    NO_CONSISTENT_CUT(3771, 503, Fate.OUTAGE),
    POSTGRES_UNREACHABLE(3800, 503, Fate.OUTAGE),
    POSTGRES_REFUSES_LOGIN(3801, 503, Fate.OUTAGE),
    POSTGRES_RIGHT_MISSING(3802, 503, Fate.OUTAGE),
    POSTGRES_READ_ONLY(3803, 503, Fate.OUTAGE),
    POSTGRES_UNSUITABLE(3804, 503, Fate.OUTAGE),
    SCHEMA_OF_ANOTHER(3805, 503, Fate.OUTAGE),

    // Connectors
    INCOMPLETE_CALL(4001, 422, Fate.RETRIED),
    UNKNOWN_OPERATION(4002, 422, Fate.RETRIED),
    INVALID_MAIL_SETTINGS(4003, 422, Fate.RETRIED),
    INVALID_RECIPIENT(4010, 422, Fate.RETRIED),
    NON_ASCII_RECIPIENT(4011, 422, Fate.RETRIED),
    INVALID_UNSUBSCRIBE_ADDRESS(4012, 422, Fate.RETRIED),
    UNKNOWN_CONNECTOR(4031, 422, Fate.RETRIED),
    NO_TEMPLATE(4101, 422, Fate.RETRIED),
    TEMPLATE_VALUE_MISSING(4102, 422, Fate.RETRIED),
    INVALID_TEMPLATE(4103, 422, Fate.RETRIED),
    TEMPLATE_WITHOUT_SUBJECT(4104, 422, Fate.RETRIED),
    FETCH_REFUSED(4120, 422, Fate.PARTNER),
    FETCH_ADDRESS_NOT_PUBLIC(4121, 422, Fate.RETRIED),
    FETCH_ANSWER_TOO_LARGE(4122, 422, Fate.RETRIED),
    FETCH_ANSWER_NOT_JSON(4123, 422, Fate.RETRIED),
    TOO_MANY_REDIRECTS(4124, 422, Fate.RETRIED),
    INVALID_FETCH(4125, 422, Fate.PARTNER),
    STRIPE_NOT_CONFIGURED(4210, 422, Fate.RETRIED),
    STRIPE_KEY_REFUSED(4211, 422, Fate.RETRIED),
    INVALID_AMOUNT(4213, 422, Fate.PARTNER),
    NO_STRIPE_CUSTOMER(4214, 422, Fate.MISSING),
    STRIPE_REFUSED(4220, 422, Fate.PARTNER),
    STRIPE_KEY_REUSED(4221, 422, Fate.RETRIED),
    SHIPPO_NOT_CONFIGURED(4310, 422, Fate.RETRIED),
    SHIPPO_KEY_REFUSED(4311, 422, Fate.RETRIED),
    NO_CARRIER(4312, 422, Fate.PARTNER),
    INVALID_PARCEL(4313, 422, Fate.PARTNER),
    SHIPPO_REFUSED(4320, 422, Fate.PARTNER),
    AMBIGUOUS_MODEL(4401, 422, Fate.RETRIED),
    MODEL_NOT_SERVED(4402, 422, Fate.RETRIED),
    MODEL_KEY_REFUSED(4403, 422, Fate.RETRIED),
    NO_MODEL_CONFIGURED(4404, 422, Fate.RETRIED),
    UNKNOWN_MODEL(4405, 422, Fate.RETRIED),
    MODEL_REQUEST_REFUSED(4406, 422, Fate.RETRIED),
    MODEL_ANSWER_CUT(4407, 422, Fate.RETRIED),
    MODEL_DECLINED(4408, 422, Fate.PARTNER),
    EMBEDDER_UNAVAILABLE(4409, 422, Fate.RETRIED),
    NOTHING_TO_EMBED(4410, 422, Fate.PARTNER),
    INVALID_SUBSCRIPTION_ADDRESS(4501, 422, Fate.RETRIED),
    SUBSCRIPTION_ADDRESS_NOT_PUBLIC(4502, 422, Fate.RETRIED),
    SUBSCRIPTION_PAUSED(4503, 422, Fate.RETRIED),
    SQL_NO_DRIVER(4610, 422, Fate.RETRIED),
    SQL_UNREACHABLE(4611, 422, Fate.RETRIED),
    SQL_LOGIN_REFUSED(4612, 422, Fate.RETRIED),
    SQL_TABLE_UNUSABLE(4613, 422, Fate.RETRIED),
    SQL_MISUSED(4614, 422, Fate.FINAL),
    SQL_OUTCOME_UNKNOWN(4615, 422, Fate.FINAL),

    // Runs
    RULE_THREW(5001, 500, Fate.RETRIED),
    CALL_FAILED(5002, 500, Fate.RETRIED),
    UNREACHABLE(5003, 500, Fate.OUTAGE),
    REPLAY_DIFFERS(5102, 500, Fate.FINAL),
    CHANGED_DURING_STEP(5103, 500, Fate.FINAL),
    TOO_MANY_STEPS(5104, 500, Fate.FINAL),
    STEP_TOO_LARGE(5105, 500, Fate.FINAL),
    STEP_APPLIED_DIFFERENTLY(5106, 500, Fate.FINAL),
    UNDO_FAILED(5107, 500, Fate.FINAL),
    ANSWER_TOO_LARGE(5108, 500, Fate.FINAL),
    PARENT_DELETED(5109, 500, Fate.FINAL),
    RELEASE_OUTDATED(5110, 500, Fate.FINAL),
    ROWS_FAILED(5150, 500, Fate.FINAL),
    TIMED_OUT(5201, 500, Fate.RETRIED),
    STALLED(5202, 500, Fate.FINAL),
    FLOW_KEY_FAILED(5300, 500, Fate.FINAL),
    BATCH_MESSAGE_DELETED(5301, 500, Fate.FINAL),
    BATCH_MAY_REPEAT(5302, 500, Fate.FINAL),
    SUPERSEDED_IN_VAIN(5303, 500, Fate.FINAL);

    /** The consequence for a run that meets a code and does not catch it. */
    public enum Fate {
        /** The store or a node is away. A step that waits for it is tried until it is back, and no attempt is counted. */
        OUTAGE,
        /** Another attempt may succeed. The run fails when its attempts are used up. */
        RETRIED,
        /** The missing thing may still appear, so the run is retried. A caller that waits for an answer is told at once. */
        MISSING,
        /** A partner has refused for good. That is the answer to a caller that waits; any other run has failed. */
        PARTNER,
        /** The data or a rule has refused. That is the run's answer, and needs no attention. */
        ANSWER,
        /** The code asks for something impossible. The run has failed. */
        FINAL
    }

    private static final Map<String, Code> BY_ID =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(Code::id, code -> code));

    private final String id;
    private final int status;
    private final Fate fate;

    Code(int number, int status, Fate fate) {
        this.id = "KON-" + number;
        this.status = status;
        this.fate = fate;
    }

    /** The code as it is stored and shown, such as {@code KON-2404}. */
    public String id() {
        return id;
    }

    /** The status of an HTTP answer with this code. It is 500 for a code that no request should meet. */
    public int status() {
        return status;
    }

    /** The consequence for a run. */
    public Fate fate() {
        return fate;
    }

    /** Whether a text is this code. */
    public boolean is(String code) {
        return id.equals(code);
    }

    /** Returns the texts of these codes. */
    public static Set<String> ids(Code... codes) {
        return Arrays.stream(codes).map(Code::id).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the HTTP status of any code. One that is not listed here has the usual status of its area. */
    public static int statusOf(String code) {
        var known = BY_ID.get(code);
        if (known != null) {
            return known.status;
        }
        if (Area.STEPS.has(code) || Area.CONNECTORS.has(code)) {
            return 422;
        }
        return Area.STORE.has(code) ? 503 : 500;
    }

    /** Returns what any code means for a run. One that is not listed here is retried. */
    public static Fate fateOf(String code) {
        var known = BY_ID.get(code);
        if (known != null) {
            return known.fate;
        }
        return Area.STORE.has(code) ? Fate.OUTAGE : Fate.RETRIED;
    }

    @Override
    public String toString() {
        return id;
    }

    /** A range of codes. */
    public enum Area {
        BUSINESS("KON-11"),
        STEPS("KON-2"),
        STORE("KON-3"),
        PERSONAL_DATA("KON-36"),
        CONNECTORS("KON-4"),
        RUNS("KON-5");

        private final String prefix;

        Area(String prefix) {
            this.prefix = prefix;
        }

        /** Whether a code lies in this range. */
        public boolean has(String code) {
            return code.startsWith(prefix);
        }
    }
}
