import type { UserPlacement } from '../../../narration/mapreduce/placement/userPlacement.ts'
import { clamp, type PixelRect, type Point, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { DragPreviewLabel } from '../../../ui/stage/drag/DragGhost.tsx'

interface PlacementPreviewProps {
  task: number
  /** Undefined while the task is over no worker that can run it. */
  placement: UserPlacement | undefined
  pointer: Point | undefined
  box: PixelRect | undefined
  masterBox: PixelRect | undefined
  figureWidth: number
}

const HALF_LABEL_WIDTH = { task: 95, master: 55 }
/** A finger would hide a label at the pointer, and the label would hide a worker's chip. */
const LABEL_OFFSET = 30

/** Draws a dragged map task with the kind of its read, and outlines its worker and the master's choice. */
export function PlacementPreview({ task, placement, pointer, box, masterBox, figureWidth }: PlacementPreviewProps) {
  const anchor = pointer ?? (box && rectCenter(box))
  const at = anchor && { x: anchor.x, y: anchor.y + (anchor.y < 1.5 * LABEL_OFFSET ? LABEL_OFFSET : -LABEL_OFFSET) }
  const keepInside = (x: number, margin: number) => clamp(x, margin, figureWidth - margin)
  const text = placement ? `Map ${task}: ${placement.isLocal ? 'local' : 'remote'} read` : `Map task ${task}`
  return (
    <>
      {masterBox && <rect {...padRect(masterBox, 3)} rx={12} {...paintLine('changed', 2.5)} strokeDasharray="7 4" />}
      {box && <rect {...box} rx={10} {...paintLine(placement ? 'message' : 'failed', 3)} />}
      {masterBox && (
        <FigureText
          x={keepInside(rectCenter(masterBox).x, HALF_LABEL_WIDTH.master)}
          y={masterBox.height < 40 ? masterBox.y + masterBox.height + 13 : masterBox.y - 3}
          anchor="middle"
          size={14}
          weight={650}
          tone="changed"
          outline={8}
          text="Master’s choice"
        />
      )}
      {at && <DragPreviewLabel at={{ ...at, x: keepInside(at.x, HALF_LABEL_WIDTH.task) }} text={text} />}
    </>
  )
}
