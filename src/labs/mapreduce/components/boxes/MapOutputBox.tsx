import { sumOfField } from '../../../../protocols/collections.ts'
import { memoizeMark } from '../../../../ui/marks/memoizeMark.ts'
import { ClickableWords, PairDots } from '../../follow-word/ClickableWords.tsx'
import { bodyOfJobBox, layOutTokensInBody } from '../../layout/text/boxText.ts'
import { createTokenForPair } from '../../layout/text/flowTokens.ts'
import { colorVariantOfReducer } from '../shapes.tsx'
import styles from './boxes.module.css'
import { JobBox, lookOfTask, PlaceholderLabel, placeholderInCell } from './boxParts.tsx'
import { MapTaskActivity } from './MapTaskActivity.tsx'
import { headingOfMapTask, headingOfPairCount, type MapTaskBoxProps } from './MapTaskBox.tsx'

/** Draws the output that a map task writes to its worker's disk, with one row of pairs for each reducer. */
export const MapOutputBox = memoizeMark(function MapOutputBox({ data, ...props }: MapTaskBoxProps) {
  const { box, layout } = props
  const { map, partitionRows, sentTo } = data
  const { partitions, index } = map

  const isLost = map.down && map.status === 'done'
  const isInShuffle = layout.focus === 'shuffle'
  // A function call keeps the same elements when the box opens, so that its outline can move.
  if (!layout.columns.partition.isOpen || !(partitions || isLost || isInShuffle))
    return renderFoldedOutput({ data, ...props })
  const lostPairs = map.lostPairs.map((pair) => createTokenForPair(pair, 'plain'))
  const filledLook = isInShuffle
    ? lookOfTask(map)
    : layout.focus === 'output' && !layout.showsAllPhases
      ? 'folded'
      : 'open'
  const heading = isInShuffle
    ? headingOfMapTask(data, layout)
    : partitions
      ? headingOfPairCount(sumOfField(partitions, 'records'), 'on the local disk')
      : { names: ['The output is lost', 'Lost'] }
  return (
    <JobBox
      {...props}
      heading={heading}
      look={isLost ? 'lost' : filledLook}
      data-partitions={index}
      data-node={partitions && map.worker}
    >
      {partitions &&
        partitionRows?.map(({ reducer, tokens }) => (
          <g
            key={reducer}
            data-partition={`${index} ${reducer}`}
            data-variant={colorVariantOfReducer(reducer)}
            data-sent={sentTo.includes(reducer)}
          >
            <ClickableWords words={tokens} />
          </g>
        ))}
      {isLost && (
        <g className={styles.lostWords}>
          <ClickableWords words={layOutTokensInBody([lostPairs], bodyOfJobBox(box, layout))} />
        </g>
      )}
      {!partitions && !isLost && <MapTaskActivity map={map} activity={data.activity} box={box} layout={layout} />}
    </JobBox>
  )
})

/** Draws a map task's output as one dot for each pair, or a placeholder while there is no output. */
function renderFoldedOutput({ data: { map, shape, mostPairs }, ...props }: MapTaskBoxProps) {
  const { partitions, worker } = map
  const box = partitions ? props.box : placeholderInCell(props.box)
  return (
    <JobBox
      {...props}
      box={box}
      heading={partitions && headingOfPairCount(sumOfField(partitions, 'records'))}
      look={partitions ? 'folded' : 'future'}
      data-node={partitions && worker}
    >
      {!partitions && <PlaceholderLabel box={box} text={shape.combiner ? 'combine' : 'partition'} />}
      {partitions && (
        <PairDots
          keys={partitions.flatMap(({ pairs }) => pairs.map(([key]) => key))}
          area={bodyOfJobBox(box, props.layout)}
          count={sumOfField(partitions, 'records')}
          most={mostPairs}
        />
      )}
    </JobBox>
  )
}

export const FoldedMapOutputBox = memoizeMark(renderFoldedOutput)
