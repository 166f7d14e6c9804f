import type { Step } from '../../../engine/record/step.ts'
import type { PseudocodeLine, PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { findByName, minOverItems, withoutItems } from '../../../engine/text/collections.ts'
import type { ProtocolHandlerName, ProtocolModule, SourceLineRange } from '../../../protocols/custom/runtime/types.ts'
import type { CustomCommand } from '../../../protocols/custom/state.ts'

const HANDLERS_BY_STEP_KIND: Partial<Record<Step['kind'], ProtocolHandlerName>> = {
  command: 'onStart',
  message: 'onMessage',
  deliver: 'onMessage',
  timer: 'onTimer',
  recover: 'onRecover',
}

/** The code pane can show this many levels of indentation. Deeper lines are shown at this level. */
const MAX_INDENT = 3

/** Returns the handler or command that ran in a step. Undefined if the module does not define one for the step. */
function findHandlerOfStep(
  { kind, input, after }: Step,
  { handlers, commands }: ProtocolModule,
): { readonly name: string; readonly lines: SourceLineRange } | undefined {
  if (after === undefined) return undefined
  const command = kind === 'command' ? (input as CustomCommand) : undefined
  if (command?.handler === 'command') return findByName(commands, command.do)
  const name = HANDLERS_BY_STEP_KIND[kind]
  const lines = name && handlers[name]
  return lines && { name, lines }
}

/** Returns the top-level statement that contains a line, based on the indentation. */
function findStatementAround(lines: readonly PseudocodeLine[], index: number): readonly PseudocodeLine[] {
  const isStart = ({ indent, text }: PseudocodeLine) => indent === 0 && /^[^})\]]/.test(text)
  const start = Math.max(0, lines.slice(0, index + 1).findLastIndex(isStart))
  const end = lines.findIndex((line, other) => other > index && isStart(line))
  return lines.slice(start, end < 0 ? undefined : end)
}

function removeCommonIndent(lines: readonly PseudocodeLine[]): PseudocodeLine[] {
  const filled = lines.filter(({ text }) => text !== '')
  const common = minOverItems(filled, ({ indent }) => indent)
  return filled.map((line) => ({ ...line, indent: Math.min(MAX_INDENT, Math.ceil(line.indent - common)) }))
}

/**
 * Returns the code that a step ran: its handler, followed by the other functions that called a method of `ctx`. Without
 * a handler, returns undefined.
 */
export function extractCodeExecutedInStep(
  whole: PseudocodeProcedure,
  module: ProtocolModule,
  step: Step | undefined,
): PseudocodeProcedure | undefined {
  const handler = step && findHandlerOfStep(step, module)
  if (step === undefined || handler === undefined) return undefined
  const own = whole.lines.slice(handler.lines.from - 1, handler.lines.to)
  const parts: (readonly PseudocodeLine[])[] = [own]
  for (const { line } of step.notes) {
    const index = whole.lines.findIndex(({ id }) => id === line)
    if (index < 0 || parts.flat().some(({ id }) => id === line)) continue
    parts.push(withoutItems(findStatementAround(whole.lines, index), own))
  }
  return { name: handler.name, signature: handler.name, lines: parts.flatMap(removeCommonIndent) }
}
