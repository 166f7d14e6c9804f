import { useLoadedRun } from '../../store/session/session.ts'
import { useNodeChipStyle } from '../narration/useNodeChipStyle.ts'
import { PseudocodeListing, type PseudocodeListingOptions } from './PseudocodeListing.tsx'

/** Shows the pseudocode for the current step. */
export function CodePane(options: PseudocodeListingOptions) {
  const opened = useLoadedRun()
  const toneOf = useNodeChipStyle()
  if (opened === undefined) return null
  return <PseudocodeListing lastStep={opened.frame.last} listing={opened.listing} toneOf={toneOf} {...options} />
}
