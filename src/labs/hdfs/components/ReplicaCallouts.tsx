import { clamp } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { CALLOUT_FONT_SIZE, CALLOUT_PADDING } from '../layout/replicaCallouts.ts'
import { colorOfBlock } from '../model/blockColor.ts'
import type { HdfsRacksScene } from '../scene.ts'

const RADIUS = 8

/** Draws the reason for each replica of the selected block, with a line to its datanode. */
export function ReplicaCallouts({ drawing: { callouts, chosen } }: { drawing: HdfsRacksScene }) {
  return (
    <g data-block-color={colorOfBlock(String(chosen))}>
      {callouts.map(({ datanode, isLost, box, target }) => {
        const x = clamp(target.x, box.x + RADIUS, box.x + box.width - RADIUS)
        const d = `M${x} ${box.y + box.height}L${target.x} ${target.y}`
        return <path key={datanode} {...paintLine(isLost ? 'failed' : 'key', 1.5)} d={d} />
      })}
      {callouts.map(({ datanode, isLost, box, lines }) => (
        <g key={datanode} data-replica-reason={datanode}>
          <rect {...box} rx={RADIUS} {...paintShape(isLost ? 'failed' : 'key', 1.25)} />
          {lines.map((line, i) => (
            <FigureText
              key={i}
              x={box.x + CALLOUT_PADDING}
              y={box.y + box.height / 2 + (i - (lines.length - 1) / 2) * NOTE_LINE_HEIGHT}
              anchor="start"
              size={CALLOUT_FONT_SIZE}
              tone="strong"
              text={line}
            />
          ))}
        </g>
      ))}
    </g>
  )
}
