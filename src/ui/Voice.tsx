import { captionOf, openingOf } from '../scene/caption.ts'
import { claimAt, finalClaim } from '../store/beats.ts'
import type { Opened } from '../store/opened.ts'
import { usePlayer } from '../store/player.ts'
import { useAsking } from '../store/predict/asking.ts'
import { useView } from '../store/view.ts'
import { Narration } from './Narration.tsx'

/**
 * The narration of the current step. In order of priority: a preview of the user's pending action, a question to the
 * user, the key step's headline, or a description of the event.
 */
export function Voice({ opened }: { opened: Opened }) {
  const said = useView((view) => view.narrationOverride)
  const asked = useAsking((asking) => asking.sentence)
  const byBeats = usePlayer((player) => player.steppingMode === 'beats')
  const heading = usePlayer((player) => player.targetKeyStep)
  // While the player advances to a key step, the sentences of the steps in between would change too fast to read.
  const shown = heading === undefined || heading > opened.recording.length ? opened : atStep(opened, heading)
  const claim = byBeats ? (claimAt(shown) ?? finalClaim(shown)) : undefined
  return (
    <Narration
      sentence={said ?? asked ?? claim ?? captionOf(shown.frame, opened.protocol, openingOf(opened.scenario))}
    />
  )
}

function atStep(opened: Opened, cursor: number): Opened {
  return { ...opened, cursor, frame: opened.recording.frame(cursor, opened.frame.revealsFuture) }
}
