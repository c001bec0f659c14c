//! The JavaScript engine: QuickJS-ng, linked natively or supplied by `www/program-engine.js`.

/// The most bytes that the engine allocates.
pub const MEMORY: usize = 32 << 20;

/// How often the engine may poll for an interrupt during one request. It polls once per 10,000 calls and jumps.
pub const INTERRUPTS: u32 = 500;

/// An engine that has evaluated [`harness`].
pub trait Engine {
    /// Calls the harness's function.
    ///
    /// # Errors
    /// With the exception's message, if the engine has stopped the call.
    fn call(&self, request: &str) -> Result<String, String>;
}

/// The script that every engine runs. It evaluates to a function from a string to a string.
pub fn harness() -> String {
    const MODULES: [&str; 8] = [
        include_str!("../harness/budget.js"),
        include_str!("../harness/realm.js"),
        include_str!("../harness/scopes.js"),
        include_str!("../harness/compile.js"),
        include_str!("../harness/show.js"),
        include_str!("../harness/codec.js"),
        include_str!("../harness/instance.js"),
        include_str!("../harness/main.js"),
    ];
    // The modules share one scope, so the engine needs no module loader.
    let lines = MODULES.iter().flat_map(|module| module.lines());
    let lines = lines.filter(|line| !line.starts_with("import "));
    let body = Vec::from_iter(lines.map(|line| line.trim_start_matches("export "))).join("\n");
    let parser = include_str!("../vendor/acorn.js");
    format!("(function () {{ 'use strict';\n{parser}\n{body}\nreturn answer; }})()")
}

#[cfg(not(target_arch = "wasm32"))]
pub use native::QuickJs;

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::cell::Cell;
    use std::rc::Rc;

    use rquickjs::{CatchResultExt as _, Context, Function, Persistent, Runtime};

    use super::{Engine, INTERRUPTS, MEMORY, harness};

    const STACK: usize = 512 << 10;

    /// The engine that is linked into the command.
    pub struct QuickJs {
        // The function must be dropped before its context.
        answer: Persistent<Function<'static>>,
        context: Context,
        polls: Rc<Cell<u32>>,
    }

    impl QuickJs {
        /// Starts an engine for one program.
        ///
        /// # Panics
        /// If there is no memory for it.
        pub fn start() -> Box<dyn Engine> {
            let runtime = Runtime::new().expect("there is memory for the engine");
            runtime.set_memory_limit(MEMORY);
            runtime.set_max_stack_size(STACK);
            let polls = Rc::new(Cell::new(0));
            let counter = polls.clone();
            runtime.set_interrupt_handler(Some(Box::new(move || {
                counter.set(counter.get() + 1);
                counter.get() > INTERRUPTS
            })));
            let context = Context::full(&runtime).expect("there is memory for the engine");
            let answer = context.with(|js| {
                let function = js.eval::<Function, _>(harness()).catch(&js);
                Persistent::save(&js, function.expect("the harness is valid JavaScript"))
            });
            Box::new(Self {
                answer,
                context,
                polls,
            })
        }
    }

    impl Engine for QuickJs {
        fn call(&self, request: &str) -> Result<String, String> {
            self.polls.set(0);
            self.context.with(|js| {
                let answer = self.answer.clone().restore(&js);
                let reply = answer.and_then(|answer| answer.call((request,)));
                reply.catch(&js).map_err(|error| error.to_string())
            })
        }
    }
}
