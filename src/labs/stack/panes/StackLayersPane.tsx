import { maxOverItems } from '../../../engine/text/collections.ts'
import { COMBINED_SYSTEMS_LAYERS } from '../../../protocols/stack/layers.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { useIsNodeSelected } from '../../../store/view.ts'
import { useStepNumberFormatter } from '../../../ui/hooks/useStepNumberFormatter.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { type CrashEffectOnLayer, formatSecondsSince, getCrashEffectsOnLayers } from '../model/crashEffects.ts'
import { STACK_LAYER_TITLES } from '../model/layerNodes.ts'
import { stepIfAtOrBeforeCursor } from '../model/outages.ts'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import { describeStatusOfEachLayer } from '../model/statusText.ts'
import { useStackViewModel } from '../model/useStackViewModel.ts'
import styles from './panes.module.css'
import { StackStatePane } from './StackStatePane.tsx'

/**
 * Shows the status of each layer. After a crash, shows when each layer detected it, why that took so long, and what the
 * layer lost.
 */
export function StackLayersPane() {
  const model = useStackViewModel()
  const { canInspect } = usePermissions()
  const showsNode = useIsNodeSelected() && canInspect
  if (model === undefined) return null
  const { failure, frame, config, active } = model
  const effects = getCrashEffectsOnLayers(model)
  const back = stepIfAtOrBeforeCursor(failure?.recoveryStep, frame.cursor)
  const span_s = maxOverItems(effects, ({ undetected_s }) => undetected_s, config.parts.mapreduce.datanode_timeout_s)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll a pane that overflows the sidebar
    <section className={styles.layers} aria-label="Status of each layer" tabIndex={0}>
      {showsNode && (
        <div className={styles.selectedNode}>
          <StackStatePane />
        </div>
      )}
      <Table
        caption={
          failure
            ? `${failure.machine} ${back ? `recovered after ${formatSecondsSince(failure.crashStep, back.time_us)}` : `crashed ${formatSecondsSince(failure.crashStep, frame.now_us)} ago`}. Time to detect the crash:`
            : 'Status of each layer'
        }
      >
        {failure ? (
          effects.map((effect) => (
            <CrashEffectRow
              key={effect.layer}
              effect={effect}
              span_s={span_s}
              isActive={effect.layer === active.layer}
            />
          ))
        ) : (
          <LayerStatusRows model={model} />
        )}
      </Table>
    </section>
  )
}

function LayerStatusRows({ model }: { model: CombinedSystemsViewModel }) {
  const lines = describeStatusOfEachLayer(model)
  return COMBINED_SYSTEMS_LAYERS.map((layer) => (
    <tr key={layer} aria-current={layer === model.active.layer}>
      <th scope="row">{STACK_LAYER_TITLES[layer]}</th>
      <td>
        <strong>{lines[layer][0]}</strong>
        <p>{lines[layer][1]}</p>
      </td>
    </tr>
  ))
}

type CrashEffectRowProps = { effect: CrashEffectOnLayer; span_s: number; isActive: boolean }

function CrashEffectRow({ effect, span_s, isActive }: CrashEffectRowProps) {
  const { layer, detectionStep, when, why, undetected_s, isUndetected, lost, repair, recoveryTime } = effect
  const numberOf = useStepNumberFormatter()
  return (
    <tr data-cost={layer} aria-current={isActive}>
      <th scope="row">
        {STACK_LAYER_TITLES[layer]}
        {detectionStep ? (
          <button
            type="button"
            className={styles.when}
            title={`Go to step ${numberOf(detectionStep.index)}, where this layer detects the crash`}
            onClick={() => jumpToStep(detectionStep.index)}
          >
            {when}
          </button>
        ) : (
          <span className={`${styles.when} ${isUndetected ? styles.lost : ''}`}>{when}</span>
        )}
      </th>
      <td>
        <div className={styles.time}>
          <span className={styles.track}>
            <span style={{ width: `${(100 * undetected_s) / span_s}%` }} />
          </span>
          {recoveryTime && `recovered in ${recoveryTime}`}
        </div>
        <p>{why}</p>
        <p>
          Lost: {lost ? <b className={styles.lost}>{lost}</b> : 'nothing'}
          {repair && (
            <>
              ; <b className={styles.repaired}>{repair}</b>
            </>
          )}
        </p>
      </td>
    </tr>
  )
}
