package kontor.node.cli.doctor;

import java.util.List;
import java.util.Map;
import kontor.connectors.sql.SqlProbe;
import kontor.connectors.sql.SqlSettings;
import kontor.kernel.provision.Secrets;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Diagnosis;

/** Tries each data source with the driver of the businesses. */
final class SqlChecks {
    private SqlChecks() {}

    static List<Diagnosis> of(NodeConfig config, ClassLoader businesses) {
        return config.provisions().sql().values().stream()
                .map(source -> of(source, businesses))
                .toList();
    }

    private static Diagnosis of(SqlSettings source, ClassLoader businesses) {
        var name = "sql " + source.name();
        try {
            var _ = source.password().get();
            var probe = new SqlProbe(source, businesses, new Secrets(Map.of()));
            var found = probe.connect() + " at " + source.url();
            return Diagnosis.ok(
                    name, probe.hasTable() ? found : found + "; the first transaction creates " + source.table());
        } catch (KontorException e) {
            return Code.SQL_TABLE_UNUSABLE.is(e.code())
                    ? Diagnosis.note(name, e.toString(), "transactions fail until then; queries need no table")
                    : Diagnosis.failed(name, e.toString(), "");
        }
    }
}
