import type { Frame } from '../../../engine/record/frame.ts'
import { customSourceLineNumber, isCustomSourceLine } from '../../../protocols/custom/listing.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import type { RunningFunctionHighlight } from '../../../ui/code-editor/lineMarks.ts'
import { protocolSourceOf } from './editorVisibility.ts'

/** Returns the handler that ran in the frame's last step, and the lines in which it called a method of `ctx`. */
export function findHandlerHighlightForLastStep(frame: Frame): RunningFunctionHighlight | undefined {
  const step = frame.last
  const lines = (step?.notes ?? []).flatMap(({ line, value = '' }) =>
    isCustomSourceLine(line) ? [[customSourceLineNumber(line), value] as const] : [],
  )
  const { handlers, commands } = loadProtocolModule(protocolSourceOf(frame))
  // The first line that a step reports is the line where its handler begins, so that line identifies the handler.
  const handler = [...Object.values(handlers), ...commands.map(({ lines }) => lines)].find(
    ({ from }) => from === lines[0]?.[0],
  )
  if (step === undefined || handler === undefined) return undefined
  const notes = new Map(lines.filter(([line]) => line !== handler.from))
  return { ...handler, label: `ran at ${step.node}`, notes }
}
