//! Tests the colors of links that carry a message.

use paxos_playground::simulation::Link;
use paxos_playground::view::scene::message::routes;

use super::*;

/// Returns the number of links for each color and kind of message.
fn colored_links(run: &Run) -> Vec<usize> {
    let (layout, scene) = laid_out(run, (900.0, 600.0));
    let moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
    let placement = layout.placement(&[]);
    let flights = scene.flights(&moment, placement, usize::MAX, false);
    let drawn = routes(&moment, placement, &flights);
    let links = |path: &Element| attribute(path, "d").unwrap().matches('M').count();
    drawn.children.iter().map(links).collect()
}

#[test]
fn a_link_is_colored_once_while_it_works_and_carries_a_message() {
    let mut run = run_until("hello", 1);
    assert_eq!(colored_links(&run), [3]);
    let first = run.cluster().in_flight().next().unwrap();
    let (message, link) = (
        Selector::Id(first.id),
        Link::both_ways(first.from, first.to),
    );
    run.apply(Command::Duplicate { message });
    assert_eq!(colored_links(&run), [3]);
    run.apply(Command::Cut { link });
    assert_eq!(colored_links(&run), [2]);
    run.run_until(Millis(10_000));
    assert_eq!(colored_links(&run), [0; 0]);
}

#[test]
fn a_crowd_colors_no_link() {
    let scenario = crate::stage_layout::scenario_with(3, 25, 1, "", "tea");
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    while run.cluster().in_flight().count() <= paxos_playground::view::flights::CROWD {
        assert!(run.step());
    }
    assert_eq!(colored_links(&run), [0; 0]);
}

#[test]
fn a_partition_draws_no_link_of_a_client() {
    let mut run = run_until("live-cluster", 1);
    let whole_links = |run: &Run| {
        let scene = scene(run, (680.0, 500.0));
        let paths = drawn(&scene, Layer::Links);
        let whole = paths.iter().find(|it| has_class(it, "whole")).unwrap();
        attribute(whole, "d").unwrap().matches('M').count()
    };
    assert_eq!(whole_links(&run), 10);
    let ids = Vec::from_iter(run.scenario().setup.ids());
    let groups = vec![ids[..1].to_vec(), ids[1..].to_vec()];
    run.apply(Command::Partition { groups });
    assert_eq!(whole_links(&run), 6);
}
