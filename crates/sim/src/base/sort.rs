//! Ways to order items with little code. Each instantiation of std's sort adds 1 KB or more to a download.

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

/// Like `collect`, which for a `BTreeMap` or a `BTreeSet` would add a copy of the stable sort.
#[doc(hidden)]
pub fn inserted<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut all = C::default();
    all.extend(items);
    all
}

/// Returns a few items in ascending order, each once.
#[doc(hidden)]
pub fn sorted_set<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut all = Vec::new();
    items
        .into_iter()
        .for_each(|item| _ = insert_sorted(&mut all, item));
    all
}
