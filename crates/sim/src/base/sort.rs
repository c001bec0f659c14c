//! One instantiation of std's sort for many callers. Each further one adds about 1 KB to the page's download.

/// Sorts stably by a pair of numbers.
#[doc(hidden)]
pub fn sort_by_numbers<T>(items: &mut [T], key: impl FnMut(&T) -> (u64, u64)) {
    items.sort_by_cached_key(key);
}

/// Inserts an item into a sorted list, unless it is there. For a short list, this is less code than a `BTreeSet`.
#[doc(hidden)]
pub fn insert_sorted<T: Ord>(items: &mut Vec<T>, item: T) -> bool {
    items
        .binary_search(&item)
        .map_err(|place| items.insert(place, item))
        .is_err()
}
