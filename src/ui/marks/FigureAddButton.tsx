import { Plus } from 'lucide-react'
import type { PixelRect } from '../../scene/graphics/geometry.ts'
import styles from './FigureAddButton.module.css'
import { FigureHtmlBox } from './FigureHtmlBox.tsx'

interface FigureAddButtonProps {
  /** In figure units. */
  box: PixelRect
  /** The accessible name, such as "Add an agent". */
  label: string
  /** The text after the plus sign, such as "Agent". Omit it if the box has space only for the sign. */
  text?: string | undefined
  onClick(): void
}

/** A dashed place where a new thing will appear. Render it as a child of `StageFigure`. */
export function FigureAddButton({ box, label, text, onClick }: FigureAddButtonProps) {
  return (
    <FigureHtmlBox rect={box} className="screen-only" data-control>
      <button type="button" className={styles.add} aria-label={label} title={label} onClick={onClick}>
        <Plus size={16} />
        {text}
      </button>
    </FigureHtmlBox>
  )
}
