import { prerecordedJobOf, pythonJobOf, pythonProgramOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { PseudocodeListing } from '../../../ui/panes/PseudocodeListing.tsx'
import { PythonScriptsPane } from '../python/PythonScriptsPane.tsx'
import { useMapReduceRun } from '../typedRun.ts'

/**
 * The pseudocode lines that call the combine and reduce functions. In Key steps mode, they are highlighted instead of
 * the step's last line, which only writes the output.
 */
const FUNCTION_LINES: readonly (string | undefined)[] = ['map.combine', 'reduce.emit']

/**
 * Shows the pseudocode, and the scripts of a Python job. Normally, the last line that the step ran is highlighted. In Key steps mode, a step that runs
 * combine or reduce highlights that line instead, because the headline is about it.
 */
export function JobCodePane() {
  const opened = useMapReduceRun()
  const isInKeySteps = useIsSteppingByKeySteps()
  const toneOf = useNodeChipStyle()
  if (opened === undefined) return null
  const { last } = opened.frame
  const end = isInKeySteps && last ? last.notes.findIndex(({ line }) => FUNCTION_LINES.includes(line)) : -1
  const done = last && end >= 0 ? { node: last.node, notes: last.notes.slice(0, end + 1) } : last
  const pseudocode = <PseudocodeListing lastStep={done} listing={opened.listing} toneOf={toneOf} />
  const { config } = opened.scenario
  const program = pythonProgramOf(config)
  const python = program
    ? { mapper: program.file, combiner: program.file, reducer: program.file, helpers: program.helpers }
    : pythonJobOf(config)
  return python === undefined ? (
    pseudocode
  ) : (
    <PythonScriptsPane
      job={python}
      written={prerecordedJobOf(config)?.written}
      lastStep={last}
      toneOf={toneOf}
      pseudocode={pseudocode}
    />
  )
}
