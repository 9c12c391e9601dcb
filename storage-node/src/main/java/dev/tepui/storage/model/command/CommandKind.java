package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;

/**
 * The first byte of an encoded {@link Command}, or of a prefix before one. A released code and its layout never change:
 * a new layout takes a new kind. Keep the constants sorted by code.
 */
enum CommandKind {
    PUT_ITEM(1),
    DELETE_ITEM(2),
    DROP_TABLE(3),
    DECLARE_TABLE(4),
    BEGIN_DELETE_TABLE(5),
    REMOVE_TABLE(6),
    UPDATE_ITEM(7),
    CHANGE_TABLE(8),
    CAPTURE_TABLE(9),
    TRIM_CHANGES(10),
    SETTLE_CONSUMERS(11),
    FORGET_STREAMS(12),
    SET_TIME_TO_LIVE(13),
    INDEX_EXPIRIES(14),
    DELETE_EXPIRED(15),
    PASS_CHANGES(16),
    RECORD_ITEMS(17),
    CHANGE_INDEX(18),
    FINISH_INDEX(19),
    PREPARE_TRANSACTION(20),
    COMMIT_TRANSACTION(21),
    FINISH_TRANSACTION(22),
    SETTLE_TIME_TO_LIVE(23),
    SET_SWEEPS(24),
    FORGET_TRANSACTIONS(25),
    CHECK_ITEM(26),
    CLAIM_TOKENS(27),
    CANCEL_TRANSACTION(28),
    PLACE_POOL(29),
    MOVE_GROUP(30),
    NOTE_ARRIVAL(31),
    NOTE_FAILURE(32),
    RAISE_VERSION(33),
    /** Prefix of a request's command: the client's request id 16 · attempt varint. */
    ATTEMPT(35),
    LOOK_AT_TABLE(36),
    /** As {@link #ATTEMPT}, then the key of the fence 16 · token varint. */
    FENCED_ATTEMPT(37),
    IF_TABLE_IS(38),
    /** Prefix of a command on one item that follows DynamoDB's item rules. */
    SERVICE_RULES(40),
    WRITE_ITEMS(41),
    /** The hash and key of the preceding item, then the fields of {@link #INDEX_EXPIRIES}. */
    INDEX_EXPIRIES_AFTER(42),
    /** As {@link #SERVICE_RULES}, for the rules that also limit transactions. */
    BOUNDED_RULES(43),
    /** The fields of {@link #RECORD_ITEMS}, then the maximum size of the items as a varint. */
    RECORD_ITEMS_UP_TO(44),
    MARK_TIME(50),
    NOTE_ARCHIVED(51),
    LOAD_ITEMS(52),
    /** Prefix of {@link #COMMIT_TRANSACTION} or {@link #FINISH_TRANSACTION}: a timestamp varint. */
    TRANSACTION_TIME(53),
    NOTE_GAPS(54),
    FINISH_BACKUP_WITH_ENDS(55),
    NOTE_CRASH(56),
    MARK_BACKUP(57),
    BEGIN_BACKUP(60),
    FINISH_BACKUP(61),
    KEEP_BACKUPS(62),
    REMOVE_BACKUP(63),
    BEGIN_JOB(64),
    FINISH_PART(65),
    FINISH_JOB(66),
    FORGET_JOBS(67),
    RESTART_BACKUPS(68),
    HOLD_UP_JOB(69),
    BEGIN_SPLIT(70),
    SPLIT_GROUP(71),
    FINISH_SPLIT(72),
    OF_ALL_GROUPS(73),
    STAGE_RESTORE(74),
    ADVANCE_RESTORE(75),
    SET_REPLACED_SINKS(76),
    SEAL_TABLE(78),
    PREPARE_SPLIT(79),
    REPLACE_TARGET(80),
    DECLARE_SCALED_TABLE(81),
    SET_QUOTAS(82),
    /** A {@code VersioningSettings}, then the fields of {@link #CAPTURE_TABLE}. */
    CAPTURE_GLOBAL_TABLE(90),
    REPLICATE_ITEMS(91),
    REPLICATE_ITEMS_WITH_ORIGIN(85),
    REPEAT_ITEMS(92),
    FORGET_STAMPS(93),
    RESEND(94),
    REPLACE_TAKEOVER(96),
    BEGIN_STAMPS(100),
    REPLACE_REPLICAS(101),
    KEEP_ATTRIBUTE_LIST(110),
    BULK_PUT_ITEMS(120),
    BEGIN_BULK_PUT(121),
    RECORD_BULK_INPUT(122),
    CLAIM_BULK_PART(123),
    CHECKPOINT_BULK_PART(124),
    STOP_BULK_PUT(125),
    BULK_PUT_ITEMS_ONCE(126),
    GATE_TABLE(130),
    MIGRATE_ITEMS(131),
    ADVANCE_MIGRATION(132),
    CHECKPOINT_MIGRATION(133),
    HOLD_SNAPSHOT(140),
    RECORD_COMPARISON(141),
    CHANGE_MEMBERS(142),
    NOTE_NEW_MEMBERS(143),
    PUT_TENANT(144),
    KEEP_TENANTS(145),
    REMOVE_TENANT(146),
    /** As {@link #FENCED_ATTEMPT}, for an attempt whose rejection is not remembered. */
    RETRYING_ATTEMPT(150),
    REOPEN_TABLE(168),
    FINISH_RECOVERY(169),

    DEFER_TABLE_DELETION(180),
    DEFER_BACKUP_DELETION(181),
    UNDO_DELETION(182),
    PURGE(183),
    ADVANCE_DELETION(184),
    IF_CONSUMERS_ARE(185),
    SET_TABLE_ACCESS(186),
    DROP_ITEMS(187),

    SKIP_BACKLOG(190),
    NOTE_GAPS_UP_TO(191),
    FIX_BACKUP_TIME(192),
    FAIL_BACKUP(193),
    LOAD_RUN(200),
    LOAD_INDEXES(201),
    FINISH_INDEX_LOAD(202),
    /** The fields of {@link #DELETE_EXPIRED}, then the maximum size of the items as a varint. */
    DELETE_EXPIRED_UP_TO(203),
    WATCH_WRITES(210),
    REPAIR_ITEMS(211),
    END_UNDO(212),
    BEGIN_CHANGE_JOB(213),
    REPORT_CHANGE_JOB(214);

    private static final CodeTable<CommandKind> CODES = CodeTable.of(CommandKind.class, kind -> kind.code);

    private final int code;

    CommandKind(int code) {
        this.code = code;
    }

    /** Appends the code and returns {@code out}. */
    BinaryWriter put(BinaryWriter out) {
        return out.putByte(code);
    }

    /** Reads a code; throws {@link EncodingException} if it is unknown. */
    static CommandKind get(BinaryReader in) {
        return in.getCode(CODES, "command");
    }

    /** The error for a known kind in a position that allows only {@code expected}. */
    EncodingException unexpected(String expected) {
        return new EncodingException(expected + " of unknown kind " + code);
    }
}
