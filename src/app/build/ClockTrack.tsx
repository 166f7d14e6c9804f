import { useLayoutEffect, useRef } from 'react'
import { notationOf } from '../../narration/notationOf.ts'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import { type BuiltRun, nameGesture } from '../../scene/builder/builderSentence.ts'
import type { ClockSchedule } from '../../scene/builder/clockSchedule.ts'
import { estimateTextWidth } from '../../scene/graphics/fitText.ts'
import { seekClock } from '../../store/clock/clock.ts'
import { clockReading, useClock } from '../../store/clock/clockState.ts'
import { builtRunOf } from '../../store/session/builtRunOf.ts'
import { useRunWithoutCursor } from '../../store/session/session.ts'
import { useMeasuredSize } from '../../ui/hooks/useElementSize.ts'
import styles from './Build.module.css'
import { formatClockTime } from './formatClockTime.ts'

const SLIDER_STEPS = 200
const LABEL = { size: 13, gap: 12 } as const

const pause = (): void => useClock.setState({ isPaused: true })

/** The latest gestures get their labels first, from right to left. A label that does not fit has no `left`. */
function placeMarks(rules: BuilderRules, run: BuiltRun, schedule: ClockSchedule, width: number) {
  const { write } = notationOf(run.protocol, run.scenario)
  let freeWidth = width
  return run.gestures.toReversed().map((gesture) => {
    const share = schedule.positionOfStep(gesture.step) / schedule.end_ms
    const label = write(`You ${nameGesture(rules, run, gesture)}`)
    const labelWidth = estimateTextWidth(label, LABEL.size)
    const left = Math.min(Math.max(0, share * width - labelWidth / 2), width - labelWidth)
    const fits = left >= 0 && left + labelWidth <= freeWidth
    if (fits) freeWidth = left - LABEL.gap
    return { ...gesture, share, label, left: fits ? left : undefined }
  })
}

/** The whole run as a slider, with a mark for each of the user's gestures. */
export function ClockTrack({ rules }: { readonly rules: BuilderRules }) {
  const schedule = useClock((clock) => clock.schedule)
  const opened = useRunWithoutCursor()
  const [box, size] = useMeasuredSize()
  const slider = useRef<HTMLInputElement>(null)
  const end_ms = Math.max(schedule?.end_ms ?? 0, 1)
  useLayoutEffect(() => {
    const draw = () => {
      const [{ coarseReading: reading }, input] = [clockReading.getState(), slider.current]
      const value = String(Math.round((SLIDER_STEPS * (reading?.position_ms ?? 0)) / end_ms))
      if (!reading || !input || (input.value === value && input.ariaValueText)) return
      input.value = value
      input.style.setProperty('--elapsed', `${(100 * Number(value)) / SLIDER_STEPS}%`)
      input.ariaValueText = formatClockTime(reading.time_us, reading.schedule.momentAt(end_ms).time_us)
    }
    slider.current?.removeAttribute('aria-valuetext')
    draw()
    return clockReading.subscribe(draw)
  }, [end_ms])
  const marks = opened && schedule ? placeMarks(rules, builtRunOf(opened), schedule, size?.width ?? 0) : []
  return (
    <div className={styles.track} ref={box}>
      <input
        ref={slider}
        type="range"
        aria-label="Time"
        max={SLIDER_STEPS}
        // A screen reader would read out every position of the running clock.
        onFocus={pause}
        onInput={({ currentTarget }) => {
          currentTarget.ariaValueText = null
          seekClock((currentTarget.valueAsNumber / SLIDER_STEPS) * end_ms)
          pause()
        }}
      />
      {marks.map(({ index, actions, share, label, left }) => (
        <span key={index} data-gesture={actions[0]?.do}>
          <i style={{ left: `calc(7px + ${share} * (100% - 14px))` }} />
          {left !== undefined && <small style={{ left }}>{label}</small>}
        </span>
      ))}
    </div>
  )
}
