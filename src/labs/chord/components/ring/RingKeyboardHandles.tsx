import { type Point, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { startDrag } from '../../../../store/dragStore.ts'
import { FigureHtmlBox } from '../../../../ui/marks/FigureHtmlBox.tsx'
import styles from './RingKeyboardHandles.module.css'

export interface RingKeyboardHandle {
  readonly grip: string
  readonly label: string
  readonly at: Point
}

const SIZE = 40

/** Buttons that start the ring's gestures without a pointer. Each is visible only while it has the focus. */
export function RingKeyboardHandles({ handles }: { handles: readonly RingKeyboardHandle[] }) {
  return handles.map(({ grip, label, at }) => (
    <FigureHtmlBox key={grip} rect={rectCenteredAt(at, SIZE)} className={`screen-only ${styles.handle}`} data-control>
      <button type="button" aria-label={label} onClick={() => startDrag({ grip })} />
    </FigureHtmlBox>
  ))
}
