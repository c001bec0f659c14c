// @ts-check
// QuickJS-ng as WebAssembly. script/site/scripts.mjs bundles its bindings into this file.

// @ts-expect-error: the package is installed only for the build.
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
// @ts-expect-error: the package is installed only for the build.
import variant from '@jitl/quickjs-ng-wasmfile-release-sync';

const PAGE = 65_536;
/** The engine's own data and stack. */
const OVERHEAD = 16 << 20;
/** Recursion must end here before it exhausts the stack of the JavaScript engine that runs this one. */
const STACK = 96 << 10;

/**
 * Starts an engine with a memory of its own, and returns the harness's function.
 * @param {WebAssembly.Module} wasmModule
 * @param {{ harness: string, memory: number, interrupts: number }} setup
 * @returns {Promise<(request: string) => string>}
 */
export async function startEngine(wasmModule, { harness, memory, interrupts }) {
  // The engine's own limit misses large allocations here, so its memory has a maximum too.
  const wasmMemory = new WebAssembly.Memory({ initial: OVERHEAD / PAGE, maximum: (OVERHEAD + memory) / PAGE });
  const runtime = (await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmModule, wasmMemory }))).newRuntime();
  let polls = 0;
  runtime.setMemoryLimit(memory);
  runtime.setMaxStackSize(STACK);
  runtime.setInterruptHandler(() => ++polls > interrupts);
  const context = runtime.newContext();
  const answer = context.unwrapResult(context.evalCode(harness, 'harness.js'));
  const ask = (/** @type {string} */ request) => {
    const argument = context.newString(request);
    const reply = context.unwrapResult(context.callFunction(answer, context.undefined, argument));
    const text = context.getString(reply);
    argument.dispose();
    reply.dispose();
    return text;
  };
  return request => {
    polls = 0;
    const reply = ask(request);
    if (reply) return reply;
    // A job fails only if the engine stops it. The others must not be left for the next step.
    let stopped;
    for (let result; (result = runtime.executePendingJobs()).error;) {
      stopped = String(context.dump(result.error)?.message);
      result.error.dispose();
    }
    const rest = ask('');
    if (polls > interrupts || stopped) throw new Error(polls > interrupts ? 'interrupted' : stopped);
    return rest;
  };
}
