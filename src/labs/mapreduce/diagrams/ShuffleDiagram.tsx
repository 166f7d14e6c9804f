import { useMemo } from 'react'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { nthEqualPartOfRange } from '../layout/evenDivision.ts'
import { buildJobViewModel } from '../model/jobViewModel.ts'
import styles from './diagram.module.css'
import type { JobDiagramProps } from './diagramParts.tsx'
import { DiagramArrow, DiagramBox, DiagramText, positionInCenteredRow } from './diagramParts.tsx'
import { DiagramKeyValuePairText, DiagramKeyWithValues, DiagramReducerSwatch } from './pairText.tsx'
import { DIAGRAM_WIDTH, ScaledDiagram } from './ScaledDiagram.tsx'
import type { MapperInShuffleDiagram, ReducerInShuffleDiagram, ShuffleDiagramModel } from './shuffleModel.ts'
import { buildShuffleDiagramModel } from './shuffleModel.ts'

const HEADING_Y = 18
const TOP = 54
const MAPPER_WIDTH = 420
const COMBINER = { x: 450, width: 250 } as const
const REDUCER = { x: 928, width: 590 } as const
const OUTPUT_X = 1596
const BARRIER_X = 1550
const PAIR_SPACING = 58
const ARROW_SPACING = 38

const shuffleStartX = ({ hasCombiner }: ShuffleDiagramModel) =>
  hasCombiner ? COMBINER.x + COMBINER.width : MAPPER_WIDTH

/** Draws every pair of a small job on its path from a mapper, through the shuffle, to a reducer and its output. */
export function ShuffleDiagram({ opened: { frame, scenario, recording, length }, area }: JobDiagramProps) {
  const { config } = scenario
  const final = useMemo(() => buildJobViewModel(recording.frame(length), config), [recording, length, config])
  const model = buildShuffleDiagramModel(buildJobViewModel(frame, config), final, config)
  const { mappers, reducers, barrier } = model
  const shuffleX = shuffleStartX(model)
  return (
    <ScaledDiagram area={area} name="shuffle">
      {(height) => {
        const bottom = height - (barrier ? 48 : 0)
        const mapperRow = (i: number) => nthEqualPartOfRange(TOP, bottom, mappers.length, 24, i)
        const reducerRow = (i: number) => nthEqualPartOfRange(TOP, bottom, reducers.length, 31, i)
        const pairs = mappers.flatMap(({ stored }, m) =>
          stored.map((pair, i) => ({
            ...pair,
            y: positionInCenteredRow(mapperRow(m).center, i, stored.length, PAIR_SPACING),
          })),
        )
        return (
          <>
            <ShuffleHeadings {...model} />
            {reducers.map(({ index }, row) => {
              const incoming = pairs.filter(({ reducer }) => reducer === index)
              const { center, size } = reducerRow(row)
              const spacing = Math.min(ARROW_SPACING, (size - 30) / incoming.length)
              return incoming.map(({ y, isFetched }, i) => {
                const tipY = positionInCenteredRow(center, i, incoming.length, spacing)
                return (
                  isFetched && (
                    <DiagramArrow
                      key={y}
                      points={[
                        [shuffleX, y],
                        [REDUCER.x, tipY],
                      ]}
                      tone={getCategoryStyleForIndex(index)}
                      isCurved
                    />
                  )
                )
              })
            })}
            {mappers.map((mapper, i) => (
              <MapperBoxes key={i} mapper={mapper} model={model} row={mapperRow(i)} />
            ))}
            {reducers.map((reducer, i) => (
              <ReducerBoxes key={i} reducer={reducer} model={model} row={reducerRow(i)} />
            ))}
            {barrier && (
              <>
                <path className={styles.barrier} data-open={barrier === 'open'} d={`M${BARRIER_X} ${TOP}V${bottom}`} />
                <DiagramText
                  x={BARRIER_X}
                  y={height - 16}
                  anchor="middle"
                  tone={barrier === 'open' ? 'label' : 'failed'}
                >
                  {barrier === 'open' ? 'Barrier: all mappers are done' : 'Barrier: reduce must wait'}
                </DiagramText>
              </>
            )}
          </>
        )
      }}
    </ScaledDiagram>
  )
}

function ShuffleHeadings(model: ShuffleDiagramModel) {
  const { phase, hasCombiner } = model
  const toneOf = (column: typeof phase) => (column === phase ? 'strong' : 'label')
  return (
    <>
      <DiagramText x={0} y={HEADING_Y} tone={toneOf('map')}>
        Map output
      </DiagramText>
      {hasCombiner && (
        <DiagramText x={COMBINER.x} y={HEADING_Y} tone={toneOf('map')}>
          Combined
        </DiagramText>
      )}
      <DiagramText x={(shuffleStartX(model) + REDUCER.x) / 2} y={HEADING_Y} anchor="middle" tone={toneOf('shuffle')}>
        {hasCombiner ? 'Shuffle' : 'Shuffle and sort'}
      </DiagramText>
      <DiagramText x={REDUCER.x} y={HEADING_Y}>
        Reduce input
      </DiagramText>
      <DiagramText x={OUTPUT_X} y={HEADING_Y} tone={toneOf('output')}>
        Output
      </DiagramText>
    </>
  )
}

interface RowProps {
  readonly model: ShuffleDiagramModel
  readonly row: ReturnType<typeof nthEqualPartOfRange>
}

function MapperBoxes({ mapper, model, row: { from, size, center } }: RowProps & { mapper: MapperInShuffleDiagram }) {
  const { emitted, stored, worker, down, lost, status } = mapper
  const { hasCombiner, showsWorkers } = model
  const right = shuffleStartX(model)
  const box = { x: 0, y: from, width: MAPPER_WIDTH, height: size }
  const yOf = (i: number, count: number) => positionInCenteredRow(center, i, count, PAIR_SPACING)
  const namesWorker = showsWorkers && worker !== undefined
  return (
    <g>
      <DiagramBox box={box} radius={24} look={down ? 'failed' : lost.length > 0 ? 'changed' : 'plain'} />
      <DiagramText x={30} y={center - (namesWorker ? 20 : 0)}>
        Mapper
      </DiagramText>
      {namesWorker && (
        <DiagramText x={30} y={center + 20} tone={down ? 'failed' : 'faint'}>
          on {truncateLabel(worker, 5)}
        </DiagramText>
      )}
      {showsWorkers && !hasCombiner && model.phase === 'map' && mapper.inputHosts.length > 0 && (
        <DiagramText x={right + 24} y={center} tone="faint">
          Its input is on {truncateLabel(mapper.inputHosts.join(' and '), 16)}
        </DiagramText>
      )}
      {emitted.length === 0 && (
        <DiagramText x={MAPPER_WIDTH - 30} y={center} anchor="end" tone={down ? 'failed' : 'faint'}>
          {down ? '✕ output lost' : status === 'running' ? 'running…' : status === 'done' ? 'no pairs' : 'waiting'}
        </DiagramText>
      )}
      {(hasCombiner || stored.length === 0) &&
        emitted.map((pair, i) => (
          <DiagramKeyValuePairText
            key={i}
            pair={pair}
            x={MAPPER_WIDTH - 72}
            y={yOf(i, emitted.length)}
            anchor="end"
            maxWidth={190}
          />
        ))}
      {hasCombiner && (
        <>
          <DiagramArrow
            points={[
              [MAPPER_WIDTH, center],
              [COMBINER.x, center],
            ]}
            tone="done"
            width={3}
          />
          <DiagramBox
            box={{ ...box, ...COMBINER }}
            radius={24}
            look={stored.length === 0 ? 'planned' : stored.length < emitted.length ? 'changed' : 'plain'}
          />
        </>
      )}
      {stored.map(({ pair, reducer }, i) => (
        <g key={i}>
          <DiagramKeyValuePairText pair={pair} x={right - 72} y={yOf(i, stored.length)} anchor="end" maxWidth={170} />
          <DiagramReducerSwatch reducer={reducer} x={right - 38} y={yOf(i, stored.length)} />
        </g>
      ))}
    </g>
  )
}

function ReducerBoxes({
  reducer,
  model,
  row: { from, size, center },
}: RowProps & { reducer: ReducerInShuffleDiagram }) {
  const { index, groups, output } = reducer
  const lineHeight = Math.min(76, (size - 76) / Math.max(1, groups.length))
  const fileHeight = Math.min(size, Math.max(130, 30 + PAIR_SPACING * (output?.length ?? 0)))
  const file = { x: OUTPUT_X, y: center - fileHeight / 2, width: DIAGRAM_WIDTH - OUTPUT_X, height: fileHeight }
  return (
    <g>
      <DiagramBox
        box={{ ...REDUCER, y: from, height: size }}
        radius={24}
        look={groups.length > 0 ? 'strong' : 'plain'}
      />
      <DiagramReducerSwatch reducer={index} x={REDUCER.x + 48} y={from + 42} />
      <DiagramText x={REDUCER.x + 80} y={from + 42}>
        Reducer
      </DiagramText>
      {groups.map((group, i) => (
        <DiagramKeyWithValues
          key={group[0]}
          group={group}
          x={REDUCER.x + 32}
          y={positionInCenteredRow(center + 28, i, groups.length, lineHeight)}
          maxSize={lineHeight / 1.42}
          maxWidth={REDUCER.width - 64}
          isHighlighted={model.phase === 'shuffle' && model.barrier === undefined}
        />
      ))}
      <DiagramArrow
        points={[
          [REDUCER.x + REDUCER.width + 10, center],
          [OUTPUT_X - 10, center],
        ]}
        tone={output ? 'done' : 'planned'}
      />
      <DiagramBox
        box={file}
        radius={4}
        look={output ? 'changed' : 'planned'}
        label={output ? undefined : '?'}
        fontSize={50}
      />
      {output?.map((pair, i) => (
        <DiagramKeyValuePairText
          key={pair[0]}
          pair={pair}
          x={file.x + file.width / 2}
          y={positionInCenteredRow(center, i, output.length, Math.min(PAIR_SPACING, fileHeight / output.length))}
          anchor="middle"
          maxWidth={Math.min(file.width - 16, (3.4 * fileHeight) / output.length)}
        />
      ))}
    </g>
  )
}
