import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { parseSandboxReply, runWithinSandboxLimits, type SandboxWorkBudget } from '../../../sandbox/failures.ts'
import type { SandboxEntryPoint } from '../../../sandbox/interpreter.ts'
import { loadInterpreter, type SandboxInterpreter, type SandboxSnapshot } from '../../../sandbox/interpreter.ts'
import { SNAPSHOT_BYTES_PER_WORK_UNIT } from '../../../sandbox/limits.ts'
import { explainErrorCausedByPasting } from '../../../sandbox/pastedCode.ts'
import { assertDurableFieldsExist, parseProtocolDefaultExport, type SandboxValueOutline } from './description.ts'
import {
  addFrozenVariableNameToFailure,
  PROTOCOL_FILE_NAME,
  type ProtocolCallFailure,
  toProtocolCodeError,
} from './failures.ts'
import { type InstrumentedModule, instrumentProtocol } from './instrument.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './limits.ts'
import { createMissingFieldExplainer } from './missingField.ts'
import { PROTOCOL_SETUP_SCRIPT } from './setupScript.ts'
import { findLikelyMistakesInSource } from './sourceWarnings.ts'
import { listSyntaxNodes, type SyntaxNode } from './syntaxTree.ts'
import type { ProtocolModule, ProtocolNodeState } from './types.ts'

/** Loading a module may do more work than one call, because it parses the module and runs `init` for every node. */
const WORK_PER_LOAD = 4 * CUSTOM_PROTOCOL_LIMITS.workPerCall
const MAX_OUTLINE_CHARACTERS = 100_000

/** A module with the interpreter's memory right after its evaluation. Every call starts from this snapshot. */
export interface ProtocolModuleWithSnapshot {
  readonly module: ProtocolModule
  readonly snapshot: SandboxSnapshot
  /** Converts the positions in a failure from the instrumented code to the user's original code. */
  locate(failure: ProtocolCallFailure): ProtocolCallFailure
}

interface SandboxCall {
  readonly operation: 'init' | 'handle' | 'check' | 'trace' | 'conclude' | 'view'
  readonly json: string
  /** The remaining units of work. The call subtracts the units that it uses. */
  readonly budget: SandboxWorkBudget
  toError(failure: ProtocolCallFailure): UserCodeError
}

const restoreColumns = (stack: string, { originalColumn }: InstrumentedModule): string =>
  stack.replace(
    new RegExp(`(${PROTOCOL_FILE_NAME}:(\\d{1,6}):)(\\d{1,7})`),
    (_, start: string, line: string, column: string) => start + originalColumn(Number(line), Number(column)),
  )

/** Evaluates protocol modules and calls their functions. All methods throw a `UserCodeError` for bad code. */
export class ProtocolInterpreter {
  readonly #interpreter: SandboxInterpreter
  readonly #enter: SandboxEntryPoint
  readonly #withoutModule: SandboxSnapshot

  static async load(): Promise<ProtocolInterpreter> {
    return new ProtocolInterpreter(await loadInterpreter(''))
  }

  private constructor(interpreter: SandboxInterpreter) {
    const { context } = interpreter
    interpreter.resetAndErase(CUSTOM_PROTOCOL_LIMITS.memoryBytes)
    interpreter.addFuel(WORK_PER_LOAD)
    // The interpreter has no module loader, so this module is the only one that an import can find.
    const library = 'export const defineProtocol = (protocol) => protocol'
    context.unwrapResult(context.evalCode(library, 'clusterscope', { type: 'module' }))
    this.#enter = interpreter.wrapEntryPoint(
      context.unwrapResult(context.evalCode(PROTOCOL_SETUP_SCRIPT, 'setup', { type: 'global' })),
    )
    this.#interpreter = interpreter
    this.#withoutModule = interpreter.takeSnapshot()
  }

  evaluate(source: string): ProtocolModuleWithSnapshot {
    try {
      return this.#evaluate(source)
    } catch (error) {
      throw error instanceof UserCodeError ? explainErrorCausedByPasting(source, error) : error
    }
  }

  #evaluate(source: string): ProtocolModuleWithSnapshot {
    const budget = { remaining: WORK_PER_LOAD }
    this.#interpreter.resetAndErase(CUSTOM_PROTOCOL_LIMITS.memoryBytes, this.#withoutModule)
    const syntax = runWithinSandboxLimits(this.#interpreter, budget, toProtocolCodeError, () => this.#parse(source))
    const instrumented = instrumentProtocol(source, syntax)
    const locate = (failure: ProtocolCallFailure) =>
      addFrozenVariableNameToFailure({ ...failure, stack: restoreColumns(failure.stack, instrumented) }, source)
    const toLoadError = (failure: ProtocolCallFailure) => toProtocolCodeError(locate(failure))
    this.#interpreter.reset(CUSTOM_PROTOCOL_LIMITS.memoryBytes, this.#withoutModule)
    const description = runWithinSandboxLimits(this.#interpreter, budget, toLoadError, () =>
      parseProtocolDefaultExport(source, this.#outline(instrumented.code, toLoadError)),
    )
    this.#interpreter.addFuel(CUSTOM_PROTOCOL_LIMITS.workPerCall)
    this.#enter('setNodes', JSON.stringify(description.nodes))
    const snapshot = this.#interpreter.takeSnapshot()
    const initialStates = description.nodes.map((node) => {
      const toError = (failure: ProtocolCallFailure) =>
        toProtocolCodeError(failure, `at node ${node} in init`, description.handlers.init?.from)
      const reply = this.call({ snapshot, locate }, { operation: 'init', json: JSON.stringify(node), budget, toError })
      return (reply as { state: ProtocolNodeState }).state
    })
    const fieldOrders = initialStates.map((state) => Object.keys(state))
    const warnings = findLikelyMistakesInSource(syntax, fieldOrders.flat())
    const module = { ...description, initialStates, fieldOrders, warnings }
    assertDurableFieldsExist(module)
    const explainMissingField = createMissingFieldExplainer(syntax, fieldOrders.flat())
    return { module, snapshot, locate: (failure) => explainMissingField(locate(failure)) }
  }

  /** Restores the memory first, so nothing that an earlier call did can affect this call. */
  call({ snapshot, locate }: Omit<ProtocolModuleWithSnapshot, 'module'>, call: SandboxCall): unknown {
    const { operation, json, budget } = call
    const toError = (failure: ProtocolCallFailure) => call.toError(locate(failure))
    this.#interpreter.reset(CUSTOM_PROTOCOL_LIMITS.memoryBytes, snapshot)
    // Large constants in the module make the snapshot slow to restore, so that time counts toward the work limit.
    budget.remaining -= Math.ceil(
      (snapshot.heap.length - this.#withoutModule.heap.length) / SNAPSHOT_BYTES_PER_WORK_UNIT,
    )
    return runWithinSandboxLimits(this.#interpreter, budget, toError, () => {
      const reply = parseSandboxReply(this.#enter(operation, json), toError)
      if (this.#interpreter.context.runtime.hasPendingJob())
        throw toError({ problem: 'A protocol cannot use await', advice: 'Use ctx.setTimer instead.', stack: '' })
      return reply
    })
  }

  /**
   * Parses the module with Acorn. For a syntax error, it throws the interpreter's message instead of Acorn's, so that
   * the wording is the same as in MapReduce jobs and Spark programs.
   */
  #parse(source: string): SyntaxNode[] {
    try {
      return listSyntaxNodes(source)
    } catch (parserError) {
      const { error } = this.#interpreter.context.evalCode(source, PROTOCOL_FILE_NAME, { type: 'module' })
      if (error !== undefined) parseSandboxReply(this.#enter('rethrow', 'null', error), toProtocolCodeError)
      throw parserError
    }
  }

  #outline(code: string, toError: SandboxCall['toError']): SandboxValueOutline {
    const { context } = this.#interpreter
    const result = context.evalCode(code, PROTOCOL_FILE_NAME, { type: 'module' })
    if (result.error !== undefined) parseSandboxReply(this.#enter('rethrow', 'null', result.error), toError)
    const json = this.#enter('describe', 'null', context.unwrapResult(result))
    if (json.length > MAX_OUTLINE_CHARACTERS) throw new UserCodeError('The exported object is too large.')
    return parseSandboxReply(json, toError) as SandboxValueOutline
  }
}
