import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { getCategoryStyleForIndex } from '../../scene/graphics/categoryStyle.ts'
import { curveToSvgPath, type PixelRect, pointOnCurve } from '../../scene/graphics/geometry.ts'
import { HdfsThumbnail } from '../hdfs/components/HdfsThumbnail.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import boxes from './components/boxes/boxes.module.css'
import { DocumentShape, svgFillForReducer } from './components/shapes.tsx'
import styles from './JobThumbnail.module.css'
import { layOutJobThumbnail, type ThumbnailShuffleLine } from './layout/thumbnailLayout.ts'
import { buildJobViewModel } from './model/jobViewModel.ts'

type ThumbnailProps = LabThumbnailProps<MapReduceState, MapReduceConfig>

/** A small version of the stage without text. It shows the job's columns, or HDFS if the scenario has no job. */
function JobThumbnail(props: ThumbnailProps) {
  return props.config.input === undefined ? <HdfsThumbnail {...props} /> : <JobPreview {...props} />
}

function JobPreview({ frame, config, width, height }: ThumbnailProps) {
  const model = buildJobViewModel(frame, config)
  const job = layOutJobThumbnail(model, frame, width, height)
  return (
    <g>
      {job.pieces.map((piece, i) => (
        <ShuffleLine key={i} {...piece} />
      ))}
      {model.maps.map(({ index, status, again, partitions }) => {
        const [split, map, partition] = [
          job.boxAt('split', index),
          job.boxAt('map', index),
          job.boxAt('partition', index),
        ]
        return (
          <g key={index}>
            <DocumentShape box={split} zoom={0.6} />
            <PlaceholderLines box={split} widths={[0.5, 0.62]} />
            <rect
              className={`${styles.box} ${again ? styles.again : status === 'waiting' ? styles.pale : ''}`}
              {...map}
              rx={8}
            />
            <rect className={`${styles.box} ${styles.quiet}`} {...partition} rx={4} />
            {partitions?.map(({ records }, reducer) => {
              const part = (partition.height - 6) / partitions.length
              return (
                records > 0 && (
                  <rect
                    key={reducer}
                    fill={svgFillForReducer(reducer)}
                    x={partition.x + 5}
                    y={partition.y + 3 + (reducer + 0.15) * part}
                    width={partition.width * Math.min(0.7, 0.3 + 0.1 * records)}
                    height={part * 0.7}
                    rx={1.5}
                  />
                )
              )
            })}
          </g>
        )
      })}
      {model.reduces.map(({ index, status, rows }) => {
        const [box, output] = [job.boxAt('reduce', index), job.boxAt('output', index)]
        const stored = model.outputs[index]?.status === 'stored'
        const pale = status === 'waiting' || status === 'planned'
        return (
          <g key={index}>
            <rect
              className={`${styles.box} ${index === job.active ? styles.active : pale ? styles.pale : ''}`}
              {...box}
              rx={8}
            />
            <rect fill={svgFillForReducer(index)} x={box.x + 7} y={box.y + 7} width={11} height={11} rx={2} />
            <PlaceholderLines
              box={{ ...box, x: box.x + 4, y: box.y + 12 }}
              widths={rows.slice(0, 2).map((row) => (row.values.length > 0 ? 0.62 : 0.25))}
              className={styles.line}
            />
            <DocumentShape box={output} zoom={0.6} className={stored ? '' : boxes.pale} />
            {stored && <PlaceholderLines box={output} widths={[0.6, 0.45, 0.55]} />}
          </g>
        )
      })}
    </g>
  )
}

/** Horizontal strokes that represent lines of text. */
function PlaceholderLines({
  box,
  widths,
  className = styles.data,
}: {
  box: PixelRect
  widths: readonly number[]
  className?: string
}) {
  return widths.map((width, i) => (
    <path key={i} className={className} d={`M${box.x + 7} ${box.y + 13 + i * 7}h${box.width * width}`} />
  ))
}

function ShuffleLine({ curve, status, reducer, isNext }: ThumbnailShuffleLine) {
  const at = pointOnCurve(curve, 0.55)
  return (
    <>
      <path
        className={`${styles.path} ${isNext ? styles.next : status === 'here' ? styles.here : styles.coming}`}
        stroke={!isNext && status === 'here' ? `var(--cat-${getCategoryStyleForIndex(reducer)})` : undefined}
        d={curveToSvgPath(curve)}
      />
      {isNext && <circle className={styles.message} cx={at.x} cy={at.y} r={6} />}
    </>
  )
}

export default { lab: 'mapreduce', Drawing: JobThumbnail } satisfies LabThumbnail<MapReduceState, MapReduceConfig>
