//! The end-to-end tests, one module per feature. They run in a real browser, against the site that `script/build`
//! writes to `dist`.
//!
//! `script/test` runs the tests listed in `main-flows.txt`, and `script/test --chromium` runs all of them. To run one
//! module, use `cargo test -p site-tests -- playback::`.

mod accessibility;
mod animation_export;
mod article;
mod ballot_table;
mod canvas;
mod checker_queries;
mod cluster_editing;
mod code_editor;
mod code_editor_raft;
mod comparison;
mod crashes;
mod editor_storage;
mod embed_api;
mod embed_display;
mod embed_element;
mod embed_errors;
mod embed_frames;
mod embed_snippets;
mod front_page;
mod harness;
mod hosts;
mod idle;
mod injection;
mod javascript_module;
mod keyboard;
mod large_scenarios;
mod lazy_loading;
mod lesson_layout;
mod lesson_playback;
mod library;
mod link_previews;
mod live_cluster;
mod manual_delivery;
mod membership_and_leases;
mod model_checker;
mod multi_paxos;
mod narration;
mod network_faults;
mod notes_and_challenges;
mod offline;
mod older_browsers;
mod page_load;
mod panels;
mod playback;
mod presentation;
mod printing;
mod programs;
mod proposals;
mod quiz;
mod robustness;
mod saved_sessions;
mod screen_reader;
mod scripted_actions;
mod sharing;
mod stale_ids;
mod text_clipping;
mod timeline;
mod trace_validation;
mod window_sizes;
