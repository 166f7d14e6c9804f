import { type KeyboardEvent, useLayoutEffect, useRef } from 'react'
import { narrateStepAsText } from '../../engine/record/narrate.ts'
import type { OpenRun } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { formatPosition } from './counter.ts'
import styles from './Scrubber.module.css'

/** An invisible range input that makes the scrubber accessible to keyboards and screen readers. */
export function StepInput({ opened }: { opened: OpenRun }) {
  const { cursor, length, frame, protocol } = opened
  const { back, forward, seek, toStart } = usePlayer.getState()
  const place = formatPosition(opened)
  const onKeyDown = (event: KeyboardEvent) => {
    const act = actionOf(event, () => ({
      back,
      forward,
      toStart,
      toEnd: () => seek(Number.POSITIVE_INFINITY),
    }))
    if (act === undefined) return
    // Keep the input's native stepping and the page's shortcuts from also handling this key press.
    event.preventDefault()
    event.stopPropagation()
    act()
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
        frame.last ? `${place}: ${narrateStepAsText(frame.last, protocol)}` : `${place}: start of the run`
      }
      min={0}
      max={length}
      step={1}
      value={cursor}
      onChange={(event) => seek(event.currentTarget.valueAsNumber)}
      onKeyDown={onKeyDown}
    />
  )
}

type Acts = Record<'back' | 'forward' | 'toStart' | 'toEnd', () => void>

const KEYS: Readonly<Record<string, keyof Acts>> = {
  ArrowRight: 'forward',
  ArrowUp: 'forward',
  ArrowLeft: 'back',
  ArrowDown: 'back',
  Home: 'toStart',
  End: 'toEnd',
}

function actionOf(event: KeyboardEvent, acts: () => Acts): (() => void) | undefined {
  const name = KEYS[event.key]
  const plain = !event.ctrlKey && !event.metaKey && !event.altKey && !event.defaultPrevented
  return name === undefined || !plain ? undefined : acts()[name]
}
