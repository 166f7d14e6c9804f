import { beatsOf } from '../../store/beats.ts'
import type { Opened } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'

/** Whether → goes by events or by beats; nothing where the scenario has no beats. */
export function PaceButton({ opened, className }: { opened: Opened; className: string | undefined }) {
  const pace = usePlayer((player) => player.pace)
  const steps = beatsOf(opened).map(({ step }) => step)
  if (steps.length === 0) return null
  const passed = steps.filter((step) => step <= opened.cursor).length
  const other = pace === 'beats' ? 'events' : 'beats'
  const modes = { beats: 'Key steps', events: 'All messages' }
  const missing = opened.recordingOn ? 0 : (opened.scenario.beats?.length ?? 0) - steps.length
  const note = missing === 0 ? '' : `. Number of key steps that do not occur in this run: ${missing}`
  return (
    <button
      type="button"
      className={className}
      aria-label={`Stepping mode: ${modes[pace]}. Switch to ${modes[other]}${note}`}
      title={`Stepping mode: ${modes[pace]}. Click or press B to switch to ${modes[other]}${note}`}
      onClick={() => usePlayer.getState().setPace(other)}
    >
      {pace === 'beats' ? `Key step ${passed}/${steps.length}` : modes.events}
    </button>
  )
}
