import type { QuickJSHandle } from 'quickjs-emscripten-core'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { parseSandboxReply, runWithinSandboxLimits, type SandboxWorkBudget } from '../../../sandbox/failures.ts'
import { loadInterpreter, type SandboxInterpreter, type SandboxSnapshot } from '../../../sandbox/interpreter.ts'
import { assertDurableFieldsExist, parseProtocolDescription, type SandboxValueOutline } from './description.ts'
import { type ProtocolCallFailure, toProtocolCodeError } from './failures.ts'
import { PROTOCOL_LIMITS } from './limits.ts'
import { PROTOCOL_FILE_NAME, PROTOCOL_MODULE_SUFFIX, PROTOCOL_SETUP_SCRIPT } from './setupScript.ts'
import type { ProtocolModule, ProtocolNodeState } from './types.ts'

/** The same rate as for the interpreter's own copying: see sandbox/metering.ts. */
const BYTES_PER_WORK_UNIT = 16
/** Loading parses the module and runs `init` for every node. */
const WORK_PER_LOAD = 4 * PROTOCOL_LIMITS.workPerCall
const MAX_OUTLINE_CHARACTERS = 100_000

/** A module with the interpreter's memory right after its evaluation. Every call starts from this snapshot. */
export interface EvaluatedProtocol {
  readonly module: ProtocolModule
  readonly snapshot: SandboxSnapshot
}

interface SandboxCall {
  readonly operation: 'init' | 'handle' | 'check'
  readonly json: string
  /** The work that the call may do. The work that it did is subtracted. */
  readonly budget: SandboxWorkBudget
  toError(failure: ProtocolCallFailure): UserCodeError
}

/** Evaluates protocol modules and calls their functions. All methods throw a `UserCodeError` for bad code. */
export class ProtocolInterpreter {
  readonly #interpreter: SandboxInterpreter
  readonly #entryPoint: QuickJSHandle
  readonly #withoutModule: SandboxSnapshot

  static async load(): Promise<ProtocolInterpreter> {
    return new ProtocolInterpreter(await loadInterpreter(''))
  }

  private constructor(interpreter: SandboxInterpreter) {
    const { context } = interpreter
    interpreter.resetAndErase(PROTOCOL_LIMITS.memoryBytes)
    interpreter.addFuel(WORK_PER_LOAD)
    // The interpreter has no module loader, so this module is the only one that an import can find.
    const library = 'export const defineProtocol = (protocol) => protocol'
    context.unwrapResult(context.evalCode(library, 'clusterscope', { type: 'module' }))
    this.#entryPoint = context.unwrapResult(context.evalCode(PROTOCOL_SETUP_SCRIPT, 'setup', { type: 'global' }))
    this.#interpreter = interpreter
    this.#withoutModule = interpreter.takeSnapshot()
  }

  evaluate(source: string): EvaluatedProtocol {
    const budget = { remaining: WORK_PER_LOAD }
    this.#interpreter.resetAndErase(PROTOCOL_LIMITS.memoryBytes, this.#withoutModule)
    const description = runWithinSandboxLimits(this.#interpreter, budget, toProtocolCodeError, () =>
      this.#describe(source),
    )
    const snapshot = this.#interpreter.takeSnapshot()
    const initialStates = description.nodes.map((node) => {
      const toError = (failure: ProtocolCallFailure) =>
        toProtocolCodeError(failure, `at node ${node} in init`, description.handlers.init?.from)
      const reply = this.call(snapshot, { operation: 'init', json: JSON.stringify(node), budget, toError })
      return (reply as { state: ProtocolNodeState }).state
    })
    const module = { ...description, initialStates, fieldOrders: initialStates.map((state) => Object.keys(state)) }
    assertDurableFieldsExist(module)
    return { module, snapshot }
  }

  /** Restores the memory first, so nothing that an earlier call did can affect this call. */
  call(snapshot: SandboxSnapshot, { operation, json, budget, toError }: SandboxCall): unknown {
    this.#interpreter.reset(PROTOCOL_LIMITS.memoryBytes, snapshot)
    // A module with large constants makes every reset slow, so it pays for them.
    budget.remaining -= Math.ceil((snapshot.heap.length - this.#withoutModule.heap.length) / BYTES_PER_WORK_UNIT)
    return runWithinSandboxLimits(this.#interpreter, budget, toError, () => {
      const reply = parseSandboxReply(this.#enter(operation, json), toError)
      if (operation !== 'check' && this.#interpreter.context.runtime.hasPendingJob())
        throw toError({ problem: 'A protocol cannot use await', advice: 'Use ctx.setTimer instead.', stack: '' })
      return reply
    })
  }

  #describe(source: string) {
    const { context } = this.#interpreter
    const run = (code: string) => context.evalCode(code, PROTOCOL_FILE_NAME, { type: 'module' })
    const result = run(source + PROTOCOL_MODULE_SUFFIX)
    if (result.error !== undefined) {
      // Without the suffix, an unclosed bracket is reported at the end of the user's own text.
      const error = run(source).error ?? result.error
      parseSandboxReply(this.#enter('rethrow', 'null', error), toProtocolCodeError)
    }
    const words = [...new Set(source.match(/[A-Za-z_$][\w$]*/g))]
    const json = this.#enter('describe', JSON.stringify(words), context.unwrapResult(result))
    if (json.length > MAX_OUTLINE_CHARACTERS) throw new UserCodeError('The exported object is too large.')
    const description = parseProtocolDescription(
      source,
      parseSandboxReply(json, toProtocolCodeError) as SandboxValueOutline,
    )
    this.#enter('setNodes', JSON.stringify(description.nodes))
    return description
  }

  #enter(operation: string, json: string, value?: QuickJSHandle): string {
    const { context } = this.#interpreter
    const values = [context.newString(operation), context.newString(json), value ?? context.undefined]
    return context.getString(context.unwrapResult(context.callFunction(this.#entryPoint, context.undefined, values)))
  }
}
