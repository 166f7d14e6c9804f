import type { WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { ReplyTimeBars } from './components/ReplyTimeBars.tsx'
import { WebTiersNodeShapes } from './components/WebTiersNodeShapes.tsx'
import { layOutWebTiersMessages } from './layout/messages.ts'
import { layOutWebTiers } from './layout/tiersLayout.ts'
import { buildWebTiersViewModel } from './model/tiersViewModel.ts'

const HEIGHT = 215

export default {
  lab: 'tiers',
  Drawing({ frame, config, width, height }) {
    const zoom = height / HEIGHT
    const model = buildWebTiersViewModel(frame, config)
    const layout = layOutWebTiers(config, width / zoom, HEIGHT)
    const perMs = (layout.width - layout.x.waits - 20) / Math.max(60, model.elapsed_ms)
    return (
      <g transform={`scale(${zoom})`}>
        <SvgGroupWithHiddenText>
          <WebTiersNodeShapes picture={model} plan={layout} />
          <ReplyTimeBars picture={model} plan={layout} xOf={(ms) => layout.x.waits + ms * perMs} />
        </SvgGroupWithHiddenText>
        <ThumbnailMessages messages={layOutWebTiersMessages(model, layout)} />
      </g>
    )
  },
} satisfies LabThumbnail<WebTiersNodeState, WebTiersConfig>
