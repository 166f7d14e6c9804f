import { useEffect, useMemo } from 'react'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { LOAD_BALANCER_NODE, WEB_SERVER_NODES } from '../../../protocols/tiers/names.ts'
import { getRequestLatency_ms } from '../../../protocols/tiers/result.ts'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { useDisplayedRunId } from '../../../ui/page/useDisplayedRunId.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutWebTiersMessages } from '../layout/messages.ts'
import type { WebTiersLayout } from '../layout/tiersLayout.ts'
import { layOutWebTiers } from '../layout/tiersLayout.ts'
import { createLoadTestConfigs } from '../load-test/loadTestConfigs.ts'
import { startLoadTests, stopLoadTests } from '../load-test/loadTestStore.ts'
import { buildWebTiersViewModel } from '../model/tiersViewModel.ts'
import { buildWebTiersNodeMenu } from '../nodeActions.ts'
import { WEB_TIERS_TOGGLES } from '../toggles.ts'
import type { WebTiersRun } from '../typedRun.ts'
import { useWebTiersRun } from '../typedRun.ts'
import styles from './figure.module.css'
import { LoadTestLatencyDistribution } from './LatencyDistribution.tsx'
import { ReplyTimeBars } from './ReplyTimeBars.tsx'
import { ShardCacheIndicators } from './ShardCacheIndicators.tsx'
import { WebTiersActionBar } from './WebTiersActionBar.tsx'
import { WebTiersNodeShapes } from './WebTiersNodeShapes.tsx'
import { WebTiersTableView } from './WebTiersTableView.tsx'

/** Draws the tiers with one request in progress, and the results of a load test with thousands of requests. */
export function WebTiersStage() {
  const run = useWebTiersRun()
  return run && <Stage run={run} />
}

/**
 * In presenter mode, a zoom of 2.1 enlarges the smallest text from 13 px to 27 px. The width of 890 px is enough for
 * the full labels and the "Reads" column, even on a 4:3 projector.
 */
const SIZING: FigureSizingRule = ({ presenting, margin }) => ({
  normal: { maxZoom: 1.3, width: 930, height: 500 },
  presenter: { maxZoom: 2.1, width: 890, height: 300 },
  right: presenting ? 2 * margin : margin,
  top: 8,
  minHeight: 170,
})

/** The space after the longest bar for its label. */
const BAR_LABEL_WIDTH = 32

/** Returns the end of the time axis for the whole run, rounded up to a multiple of 120 ms. */
function getTimeAxisEnd(operations: readonly UserOperation[]): number {
  return 120 * Math.ceil(maxOverItems(operations, (item) => getRequestLatency_ms(item) ?? 0, 1) / 120)
}

function Stage({ run }: { run: WebTiersRun }) {
  const { scenario, recording, length } = run
  const [frame, moment] = useOutcomeMoment(run)
  const { config } = scenario
  const stage = useStage(WEB_TIERS_TOGGLES)
  const { chosen, toggles } = stage
  const { zoom, origin, width, height, transform } = useSpaceAvailableToFigure(stage, SIZING)
  const model = useMemo(() => buildWebTiersViewModel(frame, config), [frame, config])
  const layout = useMemo(() => layOutWebTiers(config, width, height), [config, width, height])
  const messages = useMemo(
    () => convertMessagesToScreenPixels(layOutWebTiersMessages(model, layout), zoom, origin),
    [model, layout, origin, zoom],
  )
  const slot = useDisplayedRunId()
  const loadTests = JSON.stringify(createLoadTestConfigs(scenario, frame))
  useEffect(() => {
    startLoadTests(slot, JSON.parse(loadTests))
    return () => stopLoadTests(slot)
  }, [loadTests, slot])
  useEffect(() => () => stopLoadTests('published'), [])
  const span_ms = useMemo(() => getTimeAxisEnd(recording.frame(length).operations), [recording, length])
  const xOf = (ms: number) => layout.x.waits + Math.min(1, ms / span_ms) * (width - BAR_LABEL_WIDTH - layout.x.waits)
  const figure = { picture: model, plan: layout }
  return (
    <StageFigure
      stage={stage}
      label={`The first and second tier of a cloud service, with ${frame.addresses.length} nodes`}
      ids={frame.addresses}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(name) => buildWebTiersNodeMenu(name, run.frame)}
      moment={moment}
      staticShapes={
        <g className={styles.figure} transform={transform} data-key-object>
          <TiersHeadings plan={layout} shards={config.shards} />
          {!layout.isTiny && <ShardCacheIndicators {...figure} />}
          <WebTiersNodeShapes {...figure} chosen={chosen} />
          <ReplyTimeBars {...figure} xOf={xOf} />
          <LoadTestLatencyDistribution {...figure} xOf={xOf} span_ms={span_ms} hasDots={toggles.crowd} />
        </g>
      }
      messages={messages}
      zoom={zoom}
      tableView={<WebTiersTableView model={model} />}
      actions={<WebTiersActionBar config={config} />}
    />
  )
}

/** Draws the labels of the columns and the two tiers. */
function TiersHeadings({ plan, shards }: { plan: WebTiersLayout; shards: number }) {
  const { x, border, nodeBoxes, isNarrow, isTiny, hasRowLabels } = plan
  return (
    <>
      <g className={styles.heading} transform="translate(0 12)">
        <text>Users</text>
        {!isNarrow && (
          <text x={nodeBoxes.get(LOAD_BALANCER_NODE)?.x} textAnchor="middle">
            Balancer
          </text>
        )}
        <text x={nodeBoxes.get(WEB_SERVER_NODES[0])?.x} textAnchor="middle">
          {isNarrow || x.shards < 300 ? 'Web' : 'Web servers'}
        </text>
        <text x={x.caches - 7} textAnchor="end">
          {hasRowLabels ? 'Shards' : `${shards} shards`}
        </text>
        {!isTiny && <text x={x.caches + 4}>Caches</text>}
        {!isNarrow && hasRowLabels && (
          <text x={x.shaft - 8} textAnchor="end">
            Reads
          </text>
        )}
      </g>
      <path className={styles.border} d={`M0 ${border}H${x.shaft + 12}`} />
      <text y={border - 7}>First tier{!isNarrow && ': in memory'}</text>
      <text y={border + 16}>Second tier{!isNarrow && ': on disk'}</text>
    </>
  )
}
