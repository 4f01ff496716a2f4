package kontor.node.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.node.config.FilesSection;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.Diagnosis;

/** Checks whether the backup destination and the file storage keep old versions. */
final class BucketChecks {
    private BucketChecks() {}

    static List<Diagnosis> of(NodeConfig config) {
        var checks = new ArrayList<Diagnosis>();
        Places.ofBackup(config.source())
                .flatMap(place -> versions("backup bucket", place))
                .ifPresent(checks::add);
        FilesSection.place(config)
                .flatMap(place -> versions("file bucket", place))
                .ifPresent(checks::add);
        return checks;
    }

    private static Optional<Diagnosis> versions(String name, Place place) {
        try {
            return place.keepsVersions()
                    ? Optional.of(Diagnosis.note(
                            name,
                            Code.BUCKET_KEEPS_VERSIONS + " " + place.address() + Places.VERSIONING,
                            Places.VERSIONING_ADVICE))
                    : Optional.empty();
        } catch (KontorException e) {
            return Optional.of(Diagnosis.skipped(name, e.toString(), ""));
        }
    }
}
