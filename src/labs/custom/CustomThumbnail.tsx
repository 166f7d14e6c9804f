import { loadProtocolModule } from '../../protocols/custom/runtime/protocolSandbox.ts'
import type { CustomConfig, CustomNodeState } from '../../protocols/custom/state.ts'
import { rectCenter } from '../../scene/graphics/geometry.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { CustomNodeShape } from './components/CustomNodeShape.tsx'
import styles from './components/figure.module.css'
import { layOutCustomProtocolFigure } from './layout/customLayout.ts'
import { layOutCustomProtocolMessages } from './layout/messageLayout.ts'
import { buildNodeCards, type NodeCard } from './model/nodeCards.ts'

const FIGURE_WIDTH = 600
const MARGIN = 8
const MAX_BARS = 3

export default {
  lab: 'custom',
  Drawing({ frame, config, width, height }) {
    const cards = buildNodeCards(frame, loadProtocolModule(config.source))
    const zoom = (width - 2 * MARGIN) / FIGURE_WIDTH
    const samples = cards.map(({ node, fields }) => ({ node, contents: [{ fields }], hasTimers: false }))
    const layout = layOutCustomProtocolFigure(samples, FIGURE_WIDTH, (height - 2 * MARGIN) / zoom)
    return (
      <g transform={`translate(${MARGIN} ${MARGIN}) scale(${zoom})`}>
        <SvgGroupWithHiddenText>
          {layout.nodes.map((box) => {
            const card = cards.find(({ node }) => node === box.node) as NodeCard
            const rect = box.card
            const fields = card.fields.slice(0, MAX_BARS)
            return (
              <g key={box.node} data-down={card.isDown || undefined} data-active={card.isActive || undefined}>
                {rect ? <rect className={styles.card} {...rect} rx={8} /> : <CustomNodeShape box={box} card={card} />}
                {/* A thumbnail has no text, so each field is drawn as a bar. */}
                {rect &&
                  fields.map(({ name, value, oldValue }, row) => (
                    <rect
                      key={name}
                      className={oldValue === undefined ? styles.textBar : styles.changedBar}
                      x={rect.x + 16}
                      y={rectCenter(rect).y + 18 * (row - fields.length / 2) + 4}
                      width={Math.min(rect.width - 32, 8 * (name.length + value.length))}
                      height={10}
                      rx={5}
                    />
                  ))}
              </g>
            )
          })}
        </SvgGroupWithHiddenText>
        <ThumbnailMessages
          messages={layOutCustomProtocolMessages(frame, layout, () => ({ label: '', labelWithValues: '', fields: [] }))}
        />
      </g>
    )
  },
} satisfies LabThumbnail<CustomNodeState, CustomConfig>
