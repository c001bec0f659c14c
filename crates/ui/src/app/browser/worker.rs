//! Starts the worker (`www/checker.js`) that model-checks and validates traces off the main thread.

use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

/// A running worker. Dropping this terminates it.
pub struct Helper {
    worker: Worker,
    _hears: Closure<dyn Fn(MessageEvent)>,
    _failed: Closure<dyn Fn(Event)>,
}

impl Drop for Helper {
    fn drop(&mut self) {
        // The closures are dropped next, so a late message must not call them.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

impl Helper {
    /// Starts a worker and sends it a request. `hears` receives its messages, and `failed` is called if it cannot be
    /// loaded.
    ///
    /// # Errors
    /// If this browser does not support workers.
    pub fn ask(
        request: &JsValue,
        hears: impl Fn(JsValue) + 'static,
        failed: impl Fn() + 'static,
    ) -> Result<Self, JsValue> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options("./checker.js", &options)?;
        let hears = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
            hears(event.data());
        });
        let failed = Closure::<dyn Fn(Event)>::new(move |_| failed());
        worker.set_onmessage(Some(hears.as_ref().unchecked_ref()));
        worker.set_onerror(Some(failed.as_ref().unchecked_ref()));
        worker.post_message(request)?;
        Ok(Self {
            worker,
            _hears: hears,
            _failed: failed,
        })
    }
}
