import { type KeyboardEvent, useEffect, useState } from 'react'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { DiagramHoverTarget } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useStableValue } from '../../hooks/useStableValue.ts'
import { VERTICAL_ARROW_DIRECTIONS } from '../../verticalArrowKeys.ts'
import styles from '../TimelinePlot.module.css'

interface CurrentStepDetailsButtonProps {
  opened: LoadedRun
  x: number
  tipId: string
  onTargetChange: (target: DiagramHoverTarget | undefined) => void
}

/**
 * Gives keyboard access to the diagram's tooltips. While the button has the focus, the tooltip describes the current
 * step, and the up and down arrows cycle through the messages in flight. The button is at the top of the playhead and
 * is visible only while focused.
 */
export function CurrentStepDetailsButton({ opened, x, tipId, onTargetChange }: CurrentStepDetailsButtonProps) {
  const { cursor, frame } = opened
  const [focused, setFocused] = useState(false)
  const [chosen, setChosen] = useState(0)
  const targets: DiagramHoverTarget[] = [
    ...(cursor > 0 ? [{ event: cursor }] : []),
    ...frame.inFlight.map(({ id }) => ({ message: id })),
  ]
  const target = useStableValue(targets[Math.min(chosen, targets.length - 1)], areEqualAsJson)
  const cycle = (by: number) => setChosen((chosen + by + targets.length) % Math.max(1, targets.length))
  // Update the tooltip when the user steps with the page's shortcuts.
  useEffect(() => {
    if (focused) onTargetChange(target)
  }, [focused, target, onTargetChange])
  const onKeyDown = (event: KeyboardEvent) => {
    const by = VERTICAL_ARROW_DIRECTIONS[event.key] ?? 0
    if (by === 0) return
    event.preventDefault()
    event.stopPropagation()
    cycle(by)
  }
  return (
    <button
      type="button"
      className={styles.probe}
      style={{ left: x }}
      aria-label="Details of this step"
      aria-describedby={focused ? tipId : undefined}
      onFocus={() => {
        setChosen(0)
        setFocused(true)
      }}
      onBlur={() => {
        setFocused(false)
        onTargetChange(undefined)
      }}
      onClick={() => cycle(1)}
      onKeyDown={onKeyDown}
    />
  )
}
