import { ChevronLeft, ChevronRight, Copy, Download } from 'lucide-react'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { formatExperimentCommand } from '../../../experiments/commandLine.ts'
import { formatExperimentCsv, formatSweepCsv } from '../../../experiments/csv.ts'
import type { Experiment } from '../../../experiments/experiment.ts'
import { useNotices } from '../../../store/notices.ts'
import { useView } from '../../../store/view.ts'
import { ChartPanel } from '../../../ui/chart/ChartPanel.tsx'
import { formatChartSources } from '../../../ui/chart/chartModel.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { downloadFile } from '../../../ui/dom/download.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { createPageNavigationHandlers } from '../../../ui/page/timelineMoves.ts'
import { useTimelineKeyboardShortcuts } from '../../../ui/page/useTimelineKeyboardShortcuts.ts'
import { buildExperimentCharts } from '../model/charts.ts'
import type { ExperimentRunEntry } from '../model/experimentRunsStore.ts'
import { ExperimentMetricsTable } from './ExperimentMetricsTable.tsx'
import styles from './ExperimentResultView.module.css'

const CHART_HEIGHT_px = 380
/** A taller chart for a large screen, such as a projector that must be readable from the back row. */
const TALL_CHART_HEIGHT_px = 560
const LARGE_SCREEN_QUERY = '(min-width: 1680px) and (min-height: 1000px)'
/** The height of the caption under a chart that names the sources of its dashed curves. */
const SOURCES_px = 32

interface ExperimentResultViewProps {
  experiment: Experiment
  shown: ExperimentRunEntry
  compared: readonly ExperimentRunEntry[]
  /** The content below the charts, which is the list of runs. */
  children: ReactNode
}

/** Shows the result of a run or sweep: its charts, its metrics, a CSV download and the command that reproduces it. */
export function ExperimentResultView({ experiment, shown, compared, children }: ExperimentResultViewProps) {
  const tall = useMediaQuery(LARGE_SCREEN_QUERY)
  const presenting = useView((view) => view.presenting)
  const charts = useMemo(() => buildExperimentCharts(experiment, shown, compared), [experiment, shown, compared])
  // Presenter mode shows one chart at a time.
  const [page, setPage] = useState(0)
  const at = Math.min(page, charts.length - 1)
  const visibleCharts = presenting ? charts.slice(at, at + 1) : charts
  const chartsBox = useRef<HTMLDivElement>(null)
  const availableHeight = useElementSize(chartsBox)?.height ?? CHART_HEIGHT_px
  const height = presenting
    ? availableHeight - (visibleCharts.some((chart) => formatChartSources(chart).length > 0) ? SOURCES_px : 0)
    : tall && charts.length === 1
      ? TALL_CHART_HEIGHT_px
      : CHART_HEIGHT_px
  const [result] = shown.results
  const file = `${experiment.name.replace('/', '-')}-${shown.number}`
  return (
    <section className={styles.outcome} aria-label="Result" data-entry={shown.number}>
      {presenting && charts.length > 1 && (
        <ChartPager title={visibleCharts[0]?.title ?? ''} at={at} count={charts.length} onTurn={setPage} />
      )}
      {charts.length > 0 && (
        <div ref={chartsBox} className={styles.charts}>
          {visibleCharts.map((chart, i) => (
            <ChartPanel
              key={chart.title}
              chart={chart}
              height={height}
              fileName={charts.length === 1 ? file : `${file}-${i + 1}`}
            />
          ))}
        </div>
      )}
      <div className={styles.more} data-aside>
        {children}
        {shown.sweep === undefined && result?.note && <p className={styles.note}>{result.note}</p>}
        {shown.sweep === undefined && result && <ExperimentMetricsTable experiment={experiment} result={result} />}
        <div className={styles.files}>
          <Button onClick={() => downloadFile(`${file}.csv`, 'text/csv', csvOf(experiment, shown))}>
            <Download size={16} aria-hidden="true" />
            Download CSV
          </Button>
          <CommandLine text={formatExperimentCommand(experiment, shown.values, shown.sweep)} />
        </div>
      </div>
    </section>
  )
}

interface ChartPagerProps {
  title: string
  at: number
  count: number
  onTurn: (at: number) => void
}

/** Switches between several charts. The arrow keys move through the charts, as they move through steps elsewhere. */
function ChartPager({ title, at, count, onTurn }: ChartPagerProps) {
  const { back, forward } = createPageNavigationHandlers(count - 1, [], at, onTurn)
  useTimelineKeyboardShortcuts({ back, forward })
  return (
    <div className={styles.turn} role="group" aria-label="Charts">
      <Button aria-label="Previous chart" disabled={back === undefined} onClick={back}>
        <ChevronLeft size={16} aria-hidden="true" />
      </Button>
      <Button aria-label="Next chart" disabled={forward === undefined} onClick={forward}>
        <ChevronRight size={16} aria-hidden="true" />
      </Button>
      <b>{title}</b> {at + 1} of {count}
    </div>
  )
}

function csvOf({ sweeps = [] }: Experiment, { sweep, results }: ExperimentRunEntry): string {
  const definition = sweep === undefined ? undefined : sweeps[sweep]
  if (definition !== undefined) return formatSweepCsv(definition, results)
  return results[0] === undefined ? '' : formatExperimentCsv(results[0])
}

/** Shows the command line that reproduces the result, with a copy button. */
function CommandLine({ text }: { text: string }) {
  return (
    <div className={styles.command}>
      <code>{text}</code>
      <Button weight="quiet" aria-label="Copy the command" title="Copy" onClick={() => void copy(text)}>
        <Copy size={16} aria-hidden="true" />
      </Button>
    </div>
  )
}

async function copy(text: string): Promise<void> {
  const { show } = useNotices.getState()
  try {
    await navigator.clipboard.writeText(text)
    show({ kind: 'info', title: 'Command copied', lines: ['Run it in a terminal where Clusterscope is installed.'] })
  } catch {
    show({
      kind: 'error',
      title: 'The browser blocked access to the clipboard',
      lines: ['Select the command and copy it manually.'],
    })
  }
}
