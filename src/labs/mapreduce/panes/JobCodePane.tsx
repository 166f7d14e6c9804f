import { usePlayer } from '../../../store/player/player.ts'
import { useSession } from '../../../store/session/session.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { PseudocodeListing } from '../../../ui/panes/PseudocodeListing.tsx'

/** The lines that run the user's combine and reduce. The same step goes on to write their output. */
const FUNCTION_LINES: readonly (string | undefined)[] = ['map.combine', 'reduce.emit']

/** The pseudocode. In key steps it stops at the line of combine or reduce, which the headline is about. */
export function JobCodePane() {
  const opened = useSession((session) => session.opened)
  const isInKeySteps = usePlayer((player) => player.steppingMode === 'beats')
  const toneOf = useNodeChipStyle()
  if (opened === undefined) return null
  const { last } = opened.frame
  const end = isInKeySteps && last ? last.notes.findIndex(({ line }) => FUNCTION_LINES.includes(line)) : -1
  const done = last && end >= 0 ? { node: last.node, notes: last.notes.slice(0, end + 1) } : last
  return <PseudocodeListing lastStep={done} listing={opened.listing} toneOf={toneOf} />
}
