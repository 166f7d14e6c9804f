import type { Frame } from '../../engine/record/frame.ts'
import type { TiersConfig } from '../../protocols/tiers/config.ts'
import type { TiersState } from '../../protocols/tiers/messages.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { Thumbnail } from '../lab.ts'
import { planOf } from './drawing/plan.ts'
import { capsuleMarks } from './drawing/traffic.ts'
import { Nodes } from './figure/Nodes.tsx'
import { Waits } from './figure/Waits.tsx'
import { pictureOf } from './picture/picture.ts'

const HEIGHT = 215

export const thumbnail: Thumbnail = {
  lab: 'tiers',
  Drawing({ frame, config, width, height }) {
    const zoom = height / HEIGHT
    const picture = pictureOf(frame as Frame<TiersState>, config as TiersConfig)
    const plan = planOf(picture.config, width / zoom, HEIGHT)
    const perMs = (plan.width - plan.x.waits - 20) / Math.max(60, picture.elapsed_ms)
    return (
      <g transform={`scale(${zoom})`}>
        <WithoutLabels>
          <Nodes picture={picture} plan={plan} />
          <Waits picture={picture} plan={plan} xOf={(ms) => plan.x.waits + ms * perMs} />
        </WithoutLabels>
        <ThumbnailMessages messages={capsuleMarks(picture, plan, (point) => point, 1)} />
      </g>
    )
  },
}
