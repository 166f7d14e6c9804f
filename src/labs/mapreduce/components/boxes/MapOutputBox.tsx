import { sum } from 'd3-array'
import { ClickableWords, PairDots } from '../../follow-word/ClickableWords.tsx'
import { bodyOfJobBox } from '../../layout/text/boxText.ts'
import { colorVariantOfReducer } from '../shapes.tsx'
import { JobBox, lookOfTask, WrappedBoxText } from './boxParts.tsx'
import { type MapTaskBoxProps, MapTaskTitle, PairCountTitle } from './MapTaskBox.tsx'

/** Draws the output that a map task writes to its worker's disk, with one row of pairs for each reducer. */
export function MapOutputBox({ map, ...props }: MapTaskBoxProps) {
  const { box, drawing } = props
  const { layout, partitionRows, shuffle } = drawing
  const { partitions, index } = map
  if (!layout.columns.partition.isOpen) return <FoldedMapOutputBox map={map} {...props} />
  const isLost = map.down && map.status === 'done'
  const isInShuffle = layout.focus === 'shuffle'
  const isSent = (reducer: number) =>
    shuffle.some(
      (line) => line.map === index && line.reducer === reducer && (line.status === 'moving' || line.status === 'here'),
    )
  const filledLook = isInShuffle ? lookOfTask(map) : layout.focus === 'output' ? 'folded' : 'open'
  return (
    <JobBox
      {...props}
      look={isLost ? 'lost' : partitions ? filledLook : 'future'}
      data-partitions={index}
      data-node={partitions && map.worker}
    >
      {isInShuffle ? (
        <MapTaskTitle map={map} box={box} layout={layout} />
      ) : (
        partitions && <PairCountTitle count={sum(partitions, ({ records }) => records)} box={box} layout={layout} />
      )}
      {partitions &&
        partitionRows[index]?.map(({ reducer, tokens }) => (
          <g
            key={reducer}
            data-partition={`${index} ${reducer}`}
            data-variant={colorVariantOfReducer(reducer)}
            data-sent={isSent(reducer)}
          >
            <ClickableWords words={tokens} />
          </g>
        ))}
      {!partitions && (
        <WrappedBoxText
          text={isLost ? 'The output is lost.' : isInShuffle ? 'No output yet' : ''}
          box={box}
          layout={layout}
        />
      )}
    </JobBox>
  )
}

/** Draws a map task's output as one dot for each pair. */
export function FoldedMapOutputBox({ map: { partitions, worker }, ...props }: MapTaskBoxProps) {
  const { box } = props
  const { layout } = props.drawing
  return (
    <JobBox {...props} look={partitions ? 'folded' : 'future'} data-node={partitions && worker}>
      {partitions && (
        <>
          <PairCountTitle count={sum(partitions, ({ records }) => records)} box={box} layout={layout} />
          <PairDots
            keys={partitions.flatMap(({ pairs }) => pairs.map(([key]) => key))}
            area={bodyOfJobBox(box, layout)}
            zoom={layout.zoom}
          />
        </>
      )}
    </JobBox>
  )
}
