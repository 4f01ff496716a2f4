package kontor.node.ownership;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kontor.store.place.Place;

/**
 * A place that another copy of the store may own.
 *
 * @param beforeUse throws unless this store may read, list and add items
 * @param beforeDeletion throws unless this store may delete items
 */
record GuardedPlace(Place place, Runnable beforeUse, Runnable beforeDeletion) implements Place {

    @Override
    public void put(String name, byte[] content) {
        beforeUse.run();
        place.put(name, content);
    }

    @Override
    public void put(String name, Path content) {
        beforeUse.run();
        place.put(name, content);
    }

    @Override
    public boolean putIfAbsent(String name, byte[] content) {
        beforeUse.run();
        return place.putIfAbsent(name, content);
    }

    @Override
    public Optional<InputStream> open(String name) {
        beforeUse.run();
        return place.open(name);
    }

    @Override
    public List<Item> list(String prefix) {
        beforeUse.run();
        return place.list(prefix);
    }

    @Override
    public void delete(String name) {
        beforeDeletion.run();
        place.delete(name);
    }

    @Override
    public boolean keepsVersions() {
        return place.keepsVersions();
    }

    @Override
    public void deleteVersions(String prefix, Predicate<String> isErased) {
        beforeDeletion.run();
        place.deleteVersions(prefix, isErased);
    }

    @Override
    public Place under(String prefix) {
        return new GuardedPlace(place.under(prefix), beforeUse, beforeDeletion);
    }

    @Override
    public String address() {
        return place.address();
    }
}
