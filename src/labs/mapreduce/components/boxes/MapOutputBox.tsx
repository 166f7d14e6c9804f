import { sumOfField } from '../../../../protocols/collections.ts'
import { ClickableWords, PairDots } from '../../follow-word/ClickableWords.tsx'
import { bodyOfJobBox, layOutTokensInBody } from '../../layout/text/boxText.ts'
import { createTokenForPair } from '../../layout/text/flowTokens.ts'
import { colorVariantOfReducer } from '../shapes.tsx'
import styles from './boxes.module.css'
import { JobBox, lookOfTask, PlaceholderLabel, placeholderInCell } from './boxParts.tsx'
import { MapTaskActivity } from './MapTaskActivity.tsx'
import { headingOfMapTask, headingOfPairCount, type MapTaskBoxProps } from './MapTaskBox.tsx'

/** Draws the output that a map task writes to its worker's disk, with one row of pairs for each reducer. */
export function MapOutputBox({ map, ...props }: MapTaskBoxProps) {
  const { box, drawing } = props
  const { layout, partitionRows, shuffle } = drawing
  const { partitions, index } = map

  const isLost = map.down && map.status === 'done'
  const isInShuffle = layout.focus === 'shuffle'
  // A function call keeps the same elements when the box opens, so that its outline can move.
  if (!layout.columns.partition.isOpen || !(partitions || isLost || isInShuffle))
    return FoldedMapOutputBox({ map, ...props })
  const lostPairs = map.lostPairs.map((pair) => createTokenForPair(pair, 'plain'))
  const isSent = (reducer: number) =>
    shuffle.some(
      (line) => line.map === index && line.reducer === reducer && (line.status === 'moving' || line.status === 'here'),
    )
  const filledLook = isInShuffle
    ? lookOfTask(map)
    : layout.focus === 'output' && !layout.showsAllPhases
      ? 'folded'
      : 'open'
  const heading = isInShuffle
    ? headingOfMapTask(map, drawing)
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
      {isLost && (
        <g className={styles.lostWords}>
          <ClickableWords words={layOutTokensInBody([lostPairs], bodyOfJobBox(box, layout))} />
        </g>
      )}
      {!partitions && !isLost && <MapTaskActivity map={map} box={box} drawing={drawing} />}
    </JobBox>
  )
}

/** Draws a map task's output as one dot for each pair, or a placeholder while there is no output. */
export function FoldedMapOutputBox({ map: { partitions, worker }, ...props }: MapTaskBoxProps) {
  const { layout, viewModel } = props.drawing
  const box = partitions ? props.box : placeholderInCell(props.box)
  return (
    <JobBox
      {...props}
      box={box}
      heading={partitions && headingOfPairCount(sumOfField(partitions, 'records'))}
      look={partitions ? 'folded' : 'future'}
      data-node={partitions && worker}
    >
      {!partitions && <PlaceholderLabel box={box} text={viewModel.shape.combiner ? 'combine' : 'partition'} />}
      {partitions && (
        <PairDots
          keys={partitions.flatMap(({ pairs }) => pairs.map(([key]) => key))}
          area={bodyOfJobBox(box, layout)}
          count={sumOfField(partitions, 'records')}
          drawing={props.drawing}
        />
      )}
    </JobBox>
  )
}
