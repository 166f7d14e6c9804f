import { type KeyboardEvent, useLayoutEffect, useRef } from 'react'
import { narrateStepAsText } from '../../../narration/stepSentence.ts'
import { usePlayer } from '../../../store/player/player.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { formatStepPosition } from '../controls/stepCounterText.ts'
import styles from './TimelineSlider.module.css'

/** An invisible range input that makes the scrubber accessible to keyboards and screen readers. */
export function AccessibleTimelineSlider({ opened }: { opened: LoadedRun }) {
  const { cursor, length, frame, protocol } = opened
  const { back, forward, seek, toStart } = usePlayer.getState()
  const position = formatStepPosition(opened)
  const keyActions: Readonly<Record<string, () => void>> = {
    ArrowRight: forward,
    ArrowUp: forward,
    ArrowLeft: back,
    ArrowDown: back,
    Home: toStart,
    End: () => seek(Infinity),
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const action = keyActions[event.key]
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return
    // Keep the input's native stepping and the page's shortcuts from also handling this key press.
    event.preventDefault()
    event.stopPropagation()
    action()
  }
  // The browser clamps the value when the run gets shorter and does not restore it when the run grows, so sync it after
  // every render.
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => {
    if (input.current !== null && input.current.valueAsNumber !== cursor) input.current.valueAsNumber = cursor
  })
  return (
    <input
      ref={input}
      type="range"
      className={styles.input}
      aria-label="Step"
      aria-valuetext={
        frame.last ? `${position}: ${narrateStepAsText(frame.last, protocol, frame)}` : `${position}: start of the run`
      }
      min={0}
      max={length}
      value={cursor}
      onChange={(event) => seek(event.currentTarget.valueAsNumber)}
      onKeyDown={onKeyDown}
    />
  )
}
