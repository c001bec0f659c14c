//! One instantiation of std's sort for many callers. Each further one adds about 1 KB to the page's download.

/// Sorts stably by a pair of numbers.
#[doc(hidden)]
pub fn sort_by_numbers<T>(items: &mut [T], key: impl FnMut(&T) -> (u64, u64)) {
    items.sort_by_cached_key(key);
}
