import { useMemo, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { FrameworkShare } from '../../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import {
  formatResourceShare,
  RESOURCE_LABELS,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import {
  type FrameworkStyle,
  getActiveFrameworkStyles,
  getAllFrameworkStyles,
  getFrameworkFill,
} from '../model/frameworkStyle.ts'
import { getPreviousFrameworkRanking } from '../model/previousRanking.ts'
import { getClusterUsageHistory } from '../model/usage.ts'
import { useMesosRun } from '../typedRun.ts'
import { ClusterUsageChart } from './ClusterUsageChart.tsx'
import styles from './FrameworkSharesPane.module.css'

/** Shows a table of the frameworks' shares, and charts of the cluster's usage over the steps. */
export function FrameworkSharesPane() {
  const opened = useMesosRun()
  const [showsCharts, setShowsCharts] = useState(false)
  const recording = opened?.recording
  const length = opened?.length ?? 0
  // Recompute only when the recording grows, not on every cursor move.
  const points = useMemo(
    () => (recording === undefined ? [] : getClusterUsageHistory(recording, length)),
    [recording, length],
  )
  // The last frame contains every framework that ever existed.
  const identities = useMemo(
    () => recording && getAllFrameworkStyles(recording.frame(length) as World<MesosNodeState>),
    [recording, length],
  )
  if (opened === undefined || recording === undefined || identities === undefined) return null
  const { frame, cursor } = opened
  const master = leadingMasterState(frame)
  const total = totalClusterResources(master)
  const chart = { points, places: recording, length, cursor, identities }
  return (
    <section className={styles.pane} aria-label="Shares">
      <Shares frame={frame} master={master} total={total} />
      <Button
        weight="quiet"
        className={styles.toggle}
        aria-expanded={showsCharts}
        onClick={() => setShowsCharts(!showsCharts)}
      >
        {showsCharts ? 'Hide usage charts' : 'Show usage charts'}
      </Button>
      {showsCharts && (
        <div className={styles.charts}>
          <ClusterUsageChart
            {...chart}
            kind="cpus"
            title={total.cpus === 0 ? 'CPU in use' : `CPU use (% of ${total.cpus})`}
          />
          <ClusterUsageChart
            {...chart}
            kind="mem_gb"
            title={total.mem_gb === 0 ? 'Memory in use' : `Memory (% of ${total.mem_gb} GB)`}
          />
        </div>
      )}
    </section>
  )
}

function Shares({
  frame,
  master,
  total,
}: {
  frame: Frame<MesosNodeState>
  master: MesosMasterState
  total: Resources
}) {
  const identities = getActiveFrameworkStyles(frame)
  const byName = (all: readonly FrameworkShare[]) => new Map(all.map((item) => [item.framework, item]))
  const now = byName(rankFrameworks(master))
  const before = byName(getPreviousFrameworkRanking(master, getDisplayedStepDetails(frame)))
  const names = Object.keys(master.frameworks).filter((name) => now.has(name) && identities.has(name))
  const isWeighted = master.allocator === 'drf' && names.some((name) => now.get(name)?.weight !== 1)
  return (
    // The table scrolls if there are many frameworks. It is focusable so that the keyboard can scroll it too.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles.scroll} tabIndex={0} role="region" aria-label="Resource shares of each framework">
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">Share</th>
            {resourceKindsOf(total).map((kind) => (
              <th key={kind} scope="col">
                {RESOURCE_LABELS[kind]}
              </th>
            ))}
            <th scope="col">{isWeighted ? 'dominant share' : 'dominant'}</th>
          </tr>
        </thead>
        <tbody>
          {names.map((name) => (
            <ShareRow
              key={name}
              ranking={now.get(name) as FrameworkShare}
              before={before.get(name)}
              total={total}
              isWeighted={isWeighted}
              identity={identities.get(name) as FrameworkStyle}
            />
          ))}
          {names.length === 0 && (
            <tr>
              <td className={styles.none} colSpan={resourceKindsOf(total).length + 2}>
                No frameworks have registered.
              </td>
            </tr>
          )}
        </tbody>
      </table>
    </div>
  )
}

interface ShareRowProps {
  ranking: FrameworkShare
  before: FrameworkShare | undefined
  total: Resources
  /** Whether any framework has a weight other than 1. Shares are then divided by weight before they are compared. */
  isWeighted: boolean
  identity: FrameworkStyle
}

function ShareRow({ ranking, before, total, isWeighted, identity }: ShareRowProps) {
  const { framework, allocated, dominant, resource, weight, figure } = ranking
  const old = before === undefined ? undefined : formatResourceShare(before.dominant)
  const kinds = resourceKindsOf(total)
  /** Whether there is space for "4/32 =" before the percentage. */
  const showsFraction = !isWeighted && kinds.length === 2 && kinds.every((kind) => resourceAmount(total, kind) < 1000)
  return (
    <tr data-shares={framework}>
      <th scope="row">
        <svg className={styles.swatch} aria-hidden="true">
          <rect width="100%" height="100%" fill={getFrameworkFill(identity)} />
        </svg>
        {framework}
      </th>
      {kinds.map((kind) => (
        <td key={kind}>
          {showsFraction && `${allocated[kind]}/${total[kind]} = `}
          <span className={kind === resource && dominant > 0 ? styles.dominant : ''}>
            {formatShare(allocated, total, kind)}
          </span>
        </td>
      ))}
      <td>
        {old === undefined || old === formatResourceShare(dominant) ? (
          <b>{formatResourceShare(dominant)}</b>
        ) : (
          <ValueDiff before={old} after={formatResourceShare(dominant)} />
        )}
        {weight !== 1 && isWeighted && (
          <>
            {` / weight ${weight} = `}
            <b>{formatResourceShare(figure)}</b>
          </>
        )}
      </td>
    </tr>
  )
}

const formatShare = (part: Resources, total: Resources, kind: ResourceKind) =>
  formatResourceShare(resourceAmount(total, kind) === 0 ? 0 : resourceAmount(part, kind) / resourceAmount(total, kind))
