import type { Frame } from '../../engine/record/frame.ts'
import type { RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftState } from '../../protocols/raft/state.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { Thumbnail } from '../lab.ts'
import { planOf } from './drawing/plan.ts'
import { trafficOf } from './drawing/traffic.ts'
import { Logs } from './figure/Logs.tsx'
import { Nodes } from './figure/Nodes.tsx'
import { pictureOf } from './picture/picture.ts'

const HEIGHT = 230

export const thumbnail: Thumbnail = {
  lab: 'raft',
  Drawing({ frame, config, width, height }) {
    const picture = pictureOf(frame as Frame<RaftState>, config as RaftConfig)
    const zoom = height / HEIGHT
    const entries = Math.max(...picture.servers.map(({ log }) => log.length))
    // A thumbnail has no text, so the logs also use the 70 px that their row headers would need.
    const plan = planOf(picture.config, { entries, term: 1 }, width / zoom + 70, HEIGHT)
    return (
      <g transform={`scale(${zoom})`}>
        <WithoutLabels>
          <g transform="translate(-70 0)">
            <Logs picture={picture} plan={plan} />
          </g>
          <Nodes picture={{ ...picture, config: { ...picture.config, clients: [] } }} plan={plan} />
        </WithoutLabels>
        <ThumbnailMessages messages={trafficOf(picture, plan, false)} />
      </g>
    )
  },
}
