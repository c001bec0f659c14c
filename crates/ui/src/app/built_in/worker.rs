//! Starts the worker (`www/checker.js`) that model-checks and validates traces off the main thread.

use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

/// A running worker. Dropping this terminates it.
pub struct WorkerHandle {
    worker: Worker,
    _handler: Closure<dyn Fn(MessageEvent)>,
    _failed: Closure<dyn Fn(Event)>,
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        // The closures are dropped next, so a late message must not call them.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

impl WorkerHandle {
    /// Starts a worker and sends it a request. `handler` receives its messages, and `failed` is called if it cannot be
    /// loaded or throws an uncaught error.
    ///
    /// # Errors
    /// If this browser does not support workers.
    pub fn start(
        request: &JsValue,
        handler: impl Fn(JsValue) + 'static,
        failed: impl Fn() + 'static,
    ) -> Result<Self, JsValue> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options("./checker.js", &options)?;
        let handler = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
            handler(event.data());
        });
        let failed = Closure::<dyn Fn(Event)>::new(move |_| failed());
        worker.set_onmessage(Some(handler.as_ref().unchecked_ref()));
        worker.set_onerror(Some(failed.as_ref().unchecked_ref()));
        worker.post_message(request)?;
        Ok(Self {
            worker,
            _handler: handler,
            _failed: failed,
        })
    }
}
