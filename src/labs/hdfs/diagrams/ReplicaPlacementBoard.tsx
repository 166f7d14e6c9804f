import { formatBinarySize } from '../../../engine/text/binarySize.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import styles from '../components/figure.module.css'
import { HdfsBlockIcon } from '../components/HdfsBlockIcon.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { summarizeFirstBlockPlacement } from '../model/tradeOffs.ts'

export const PLACEMENT_BOARD_HEIGHT = 104
/** The field of `config` that moves each replica. The first replica has none. */
const RACK_FIELDS = [undefined, 'second_replica_rack', 'third_replica_rack'] as const

/** Below each rack, offers a slot for each replica of the first block, and shows the consequences of the placement. */
export function ReplicaPlacementBoard({ opened, drawing }: { opened: MapReduceRun; drawing: HdfsFigureAtStep }) {
  const { layout, viewModel } = drawing
  const { racks, crossings } = summarizeFirstBlockPlacement(viewModel, opened.recording)
  if (racks.length === 0) return null
  const isNarrow = layout.racks.some(({ width }) => width < 300)
  const fontSize = isNarrow ? 13 : 16
  const cost = `${crossings === 0 ? 'no data' : formatBinarySize(crossings * viewModel.blockBytes)} over the slow link`
  const costBox = { ...layout.client, y: 78, height: 26 }
  return (
    <g
      className={styles.figure}
      transform={`scale(${layout.zoom}) translate(0 ${layout.size.height - 6})`}
      fontSize={fontSize}
      textAnchor="middle"
      data-diagram="placement"
    >
      {layout.racks.map(({ name, x, width }) => {
        const survivors = racks.filter((rack) => rack !== name).length
        const outcome = survivors === 0 ? 'no replica is left' : `${formatCount(survivors, 'replica')} left`
        const box = { x, y: 34, width, height: 40 }
        return (
          <g key={name}>
            {RACK_FIELDS.slice(0, racks.length).map((field, i) => {
              const slot = columnOfRect({ x, y: 0, width, height: 30 }, RACK_FIELDS.length, 4, i)
              const texts = [`Put replica ${i + 1} here`, `Put ${i + 1} here`, `Put ${i + 1}`]
              if (racks[i] === name)
                return (
                  <HdfsBlockIcon key={i} box={slot} look="chosen" id={isNarrow ? `${i + 1}` : `Replica ${i + 1}`} />
                )
              return (
                field && (
                  // biome-ignore lint/a11y/noStaticElementInteractions: the task's panel has the same choice as buttons
                  <g
                    key={i}
                    className={styles.slot}
                    data-slot={`${name} ${i + 1}`}
                    onClick={() => editScenarioConfig(`Rack of replica ${i + 1}`, { [field]: name }, opened.cursor)}
                  >
                    <rect className={styles.slotFrame} {...slot} rx={6} />
                    <CenteredText box={slot} fontSize={Math.min(14, fontSize)}>
                      {firstTextThatFits(texts, slot.width - 6, Math.min(14, fontSize))}
                    </CenteredText>
                  </g>
                )
              )
            })}
            <rect className={survivors === 0 ? styles.overLimit : styles.rack} {...box} rx={8} />
            <CenteredText box={{ ...box, y: box.y + 1, height: 20 }} className={styles.subtitle} fontSize={13}>
              If rack {name} loses power
            </CenteredText>
            <CenteredText
              box={{ ...box, y: box.y + 18, height: 20 }}
              className={survivors === 0 ? styles.failure : styles.strong}
            >
              {outcome}
            </CenteredText>
          </g>
        )
      })}
      <rect className={crossings > 1 ? styles.overLimit : styles.rack} {...costBox} rx={8} />
      <CenteredText box={costBox} className={crossings > 1 ? styles.failure : styles.strong}>
        Write cost: {cost}
        {crossings > 1 && !isNarrow && ', because the block crosses it more than once'}
      </CenteredText>
    </g>
  )
}
