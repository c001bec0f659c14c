//! The worker that does what takes long (`www/checker.js`), so that the page stays smooth.

use wasm_bindgen::prelude::*;
use web_sys::{Event, MessageEvent, Worker, WorkerOptions, WorkerType};

/// A worker at work; it ends with this.
pub struct Helper {
    worker: Worker,
    _hears: Closure<dyn Fn(MessageEvent)>,
    _failed: Closure<dyn Fn(Event)>,
}

impl Drop for Helper {
    fn drop(&mut self) {
        // The listeners go after this, and a message that still came would call what is gone.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

impl Helper {
    /// Asks a worker for something. It is heard what that says, and whether it cannot be loaded.
    ///
    /// # Errors
    /// If this browser has no workers.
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
