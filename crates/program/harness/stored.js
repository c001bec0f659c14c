// @ts-check
// The requests of the exhaustive search, in which a handler is a pure function of a stored state and a message.

import { needLiveState, refuse, resetUsage, usage } from './budget.js';
import { cluster } from './cluster.js';
import { Decoder, OBJECT } from './codec.js';
import { fail } from './failure.js';
import { Instance } from './instance.js';
import { iteratedKinds, orderDependence } from './order.js';
import { stringify } from './realm.js';
import { show } from './show.js';
import { clearReply, step } from './step.js';
import { listVariables } from './variables.js';

/** Each restart with another disk may need an instance of its own. */
const INSTANCES = 128;

/** @typedef {[id: number, process: number, ordered: number, disk: unknown]} Boot */

/**
 * @param {import('./compile.js').Compiled} program
 * @param {object[]} contracts the names that each process gets
 */
export function storedOperations(program, contracts) {
  /** @type {Map<number, Instance>} */
  const instances = new Map();

  /** Runs the top-level code, and returns nothing if it fails. */
  function boot(/** @type {number} */ process, /** @type {number} */ ordered, /** @type {unknown} */ disk) {
    step.isStored = true;
    if (program.unstorable) needLiveState(program.unstorable.cause, program.unstorable.line);
    // A rest pattern copies an object in its order without a hook.
    const instance = new Instance(program, ordered | (Number(program.hasObjectRest) << OBJECT)),
      iterated = new Set();
    usage.iterated = iterated;
    try {
      instance.boot(contracts[process], disk);
    } catch (error) {
      fail(error);
    }
    step.isStarting = false;
    usage.iterated = undefined;
    const kinds = iteratedKinds(instance.recovered, iterated, instance.format.ordered);
    if (kinds) step.reply.dependsOnOrder = kinds;
    if (step.reply.failure) return undefined;
    instance.pin(contracts[process]);
    return instance;
  }

  function instanceOf(/** @type {Boot} */ [id, process, ordered, disk]) {
    step.isStored = true;
    let instance = instances.get(id);
    if (!instance) {
      if (instances.size === INSTANCES) instances.clear();
      // This code has run before, so it succeeds, and its output is already recorded.
      instances.set(id, (instance = /** @type {Instance} */ (boot(process, ordered, disk))));
      clearReply();
      resetUsage();
    }
    return (step.process = instance);
  }

  return {
    /** Runs the file with a disk. */
    storedStart(/** @type {number} */ process, /** @type {number} */ ordered, /** @type {unknown} */ disk) {
      const instance = boot(process, ordered, disk);
      if (instance) [step.reply.state, step.reply.shape] = [instance.save('the top-level code'), instance.shape()];
    },

    /** Returns what survives a crash. */
    storedDisk(/** @type {Boot} */ key, /** @type {unknown[]} */ state) {
      const instance = instanceOf(key);
      instance.restore(state, null);
      step.reply.state = stringify(instance.copy(instance.disk, '`disk`'));
    },

    storedCall(
      /** @type {Boot} */ key,
      /** @type {unknown[]} */ state,
      /** @type {number} */ index,
      /** @type {string | null} */ sender,
      /** @type {unknown} */ json,
    ) {
      const instance = instanceOf(key),
        { name, line, binding } = cluster.handlers[index];
      /** @type {unknown[]} */
      let args = [];
      const restore = () => {
        const { seen, refilled } = instance.restore(state, sender),
          message = new Decoder(instance.setClass, []);
        args = sender === null ? [json] : message.value(json);
        return [seen, refilled, message.seen];
      };
      const run = (/** @type {unknown[][]} */ containers) => {
        const handler = instance.scope.handler(binding),
          iterated = new Set();
        if (typeof handler !== 'function')
          refuse(`\`${name}\` is ${show(handler)} on this process, but must be a function`, line);
        clearReply();
        const result = step.reply;
        step.line = line;
        usage.iterated = iterated;
        usage.iterations = usage.elements = 0;
        try {
          handler(...args);
          if (step.isDetailed) result.returnLine = instance.returnLine(handler);
        } catch (error) {
          fail(error);
        }
        usage.iterated = undefined;
        if (usage.refusal) throw usage.refusal;
        if (!result.failure) result.state = instance.save(name);
        return { result, sends: step.sends, iterated, containers };
      };
      const first = run(restore());
      const kinds = orderDependence(first, instance.format.ordered, restore, run);
      step.reply = first.result;
      step.sends = first.sends;
      if (kinds) step.reply.dependsOnOrder = kinds;
      if (program.mentionsValues) step.reply.comparesValues = true;
    },

    storedVariables(/** @type {Boot} */ key, /** @type {unknown[]} */ state) {
      const instance = instanceOf(key);
      instance.restore(state, null);
      step.reply.variables = listVariables(instance, instance.nested);
    },
  };
}
