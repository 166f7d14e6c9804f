import type { Frame } from '../../../engine/record/frame.ts'
import { buildJobViewModel } from '../../../labs/mapreduce/model/jobViewModel.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { ThumbnailFileIcon, ThumbnailLabeledBox } from './coverShapes.tsx'
import type { TopicThumbnail } from './topicCover.ts'

const mapTop = (index: number) => 5 + 31 * index
const reduceTop = (index: number) => 7 + 41 * index

/** Input splits, map tasks and reducers, with a curve for each partition that has pairs. */
function Drawing({ frame }: { frame: Frame }) {
  const { maps, reduces } = buildJobViewModel(frame as Frame<MapReduceState>, frame.config as MapReduceConfig, true)
  return (
    <>
      {maps.map(({ index, partitions }) => {
        const top = mapTop(index)
        return (
          <g key={index}>
            {partitions?.map(({ records }, reducer) => {
              const [from, to] = [top + 6 + 6.5 * reducer, reduceTop(reducer) + 7 + 6 * index]
              return (
                records > 0 && (
                  <path
                    key={reducer}
                    d={`M88 ${from}C122 ${from} 118 ${to} 150 ${to}`}
                    fill="none"
                    stroke={`var(--cat-${reducer + 1})`}
                    strokeWidth={1.75}
                  />
                )
              )
            })}
            <ThumbnailFileIcon at={{ x: 2, y: top }} side={25} fill="var(--paper)" stroke="var(--ink-2)" />
            <path d={`M7 ${top + 11}h11M7 ${top + 17}h15`} stroke="var(--key)" strokeWidth={2} />
            <path d={`M28 ${top + 12.5}h12`} stroke="var(--ink-3)" markerEnd="url(#head-route)" />
            <ThumbnailLabeledBox box={{ x: 42, y: top, width: 46, height: 25 }} label="map" />
          </g>
        )
      })}
      {reduces.map(({ index }) => (
        <ThumbnailLabeledBox
          key={index}
          box={{ x: 150, y: reduceTop(index), width: 58, height: 32 }}
          label="reduce"
          fill={`var(--cat-${index + 1}-tint)`}
        />
      ))}
    </>
  )
}

/** The finished word count. */
export const mapReduceTopicThumbnail: TopicThumbnail = {
  scenario: 'mapreduce-word-count',
  step: Number.POSITIVE_INFINITY,
  Drawing,
}
