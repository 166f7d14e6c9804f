import { useEffect, useState } from 'react'
import { loadBuiltInScenario } from '../../../../store/loading/builtInScenarios.ts'
import { useNotices } from '../../../../store/notices.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { useTimelineKeyboardShortcuts } from '../../../../ui/page/useTimelineKeyboardShortcuts.ts'
import type { LabPageProps } from '../../../lab.ts'
import { runCancelable } from '../../../runCancelable.ts'
import type { RaftScenario } from '../../typedRun.ts'
import styles from './Figure8.module.css'
import { Figure8Outcomes } from './Figure8Outcomes.tsx'
import { Figure8Panel, Figure8Table } from './Figure8Panel.tsx'
import { Figure8Sidebar } from './Figure8Sidebar.tsx'
import { buildFigure8Panel } from './panelModel.ts'
import { FIGURE8_SCENARIOS, type Figure8RunsByRuleSetting, recordFigure8Runs } from './runs.ts'
import { narrateFigure8Panel } from './text.ts'
import { CURRENT_TERM_RULE_LABELS, FIGURE8_PARTS, type Figure8Part, figure8UrlCodec } from './urlState.ts'

/**
 * Figure 8 of the Raft paper, built from four runs. Each of its two endings is run with and without the rule that a
 * leader commits only entries of its current term.
 */
export function Figure8Page(props: LabPageProps) {
  const [state, set] = usePageState(props, figure8UrlCodec)
  const goTo = (part: Figure8Part) => () => set({ part })
  const [back, forward] = [-1, 1]
    .map((by) => FIGURE8_PARTS[FIGURE8_PARTS.indexOf(state.part) + by])
    .map((part) => part && goTo(part))
  useTimelineKeyboardShortcuts({ back, forward, toStart: goTo('a'), toEnd: goTo('e') })
  const runsByRule = useFigure8Runs()
  if (runsByRule === undefined) return null
  const runs = runsByRule[state.line]
  const panels = FIGURE8_PARTS.map((part) => buildFigure8Panel(runs, part))
  const chosen = buildFigure8Panel(runs, state.part)
  const outcomes = <Figure8Outcomes runsByRule={runsByRule} state={state} />
  return (
    <CalculatorPage
      title="Figure 8 of the Raft paper"
      sentence={narrateFigure8Panel(runs, chosen)}
      nodes={chosen.rows.map(({ name }) => name)}
      figure={() => (
        <div className={styles.figureArea} data-flows>
          <div className={styles.figure}>
            {panels.map((panel) => (
              <Figure8Panel
                key={panel.part}
                panel={panel}
                isChosen={panel.part === state.part}
                onChoose={goTo(panel.part)}
              />
            ))}
            {outcomes}
          </div>
          <p className={styles.legend}>
            Each box is a log entry and shows its term. A solid border means that the server considers the entry
            committed.
          </p>
        </div>
      )}
      table={
        <>
          <Figure8Table panels={panels} />
          {outcomes}
        </>
      }
      tools={
        <div className={styles.switch}>
          Commit only current-term entries
          <SegmentedControl
            label="Current-term rule"
            options={CURRENT_TERM_RULE_LABELS}
            value={state.line}
            onChange={(line) => set({ line })}
          />
        </div>
      }
      sidebar={<Figure8Sidebar runs={runs} part={state.part} />}
    />
  )
}

function useFigure8Runs(): Figure8RunsByRuleSetting | undefined {
  const [runsByRule, setRunsByRule] = useState<Figure8RunsByRuleSetting>()
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      const files = await Promise.all(FIGURE8_SCENARIOS.map(loadBuiltInScenario))
      if (isCanceled()) return
      const failed = files.find((file) => !file.ok)
      if (failed)
        useNotices
          .getState()
          .show({ kind: 'error', clearsOnNavigation: true, title: 'Figure 8 could not be loaded', lines: failed.lines })
      else setRunsByRule(recordFigure8Runs(files.flatMap((file) => (file.ok ? [file.scenario as RaftScenario] : []))))
    })
  }, [])
  return runsByRule
}
