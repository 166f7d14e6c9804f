import { useEffect, useState } from 'react'
import { namesOfItems } from '../../../../engine/text/collections.ts'
import type { RaftScenario } from '../../../../protocols/raft/config.ts'
import { loadBuiltInScenario } from '../../../../store/loading/builtInScenarios.ts'
import { useNotices } from '../../../../store/notices.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { useTimelineKeyboardShortcuts } from '../../../../ui/page/useTimelineKeyboardShortcuts.ts'
import type { LabPageProps } from '../../../lab.ts'
import { runCancelable } from '../../../runCancelable.ts'
import styles from './Figure8.module.css'
import { buildRaftFigure8Panel } from './panelModel.ts'
import { RaftFigure8OutcomeTable } from './RaftFigure8OutcomeTable.tsx'
import { RaftFigure8LogTable, RaftFigure8Panel } from './RaftFigure8Panel.tsx'
import { RaftFigure8Sidebar } from './RaftFigure8Sidebar.tsx'
import { RAFT_FIGURE8_SCENARIO_NAMES, type RaftFigure8RunsByCommitRule, recordRaftFigure8Runs } from './runs.ts'
import { narrateFigure8Panel } from './text.ts'
import {
  CURRENT_TERM_RULE_ON_OFF_LABELS,
  RAFT_FIGURE8_PANEL_LETTERS,
  type RaftFigure8PanelLetter,
  raftFigure8UrlCodec,
} from './urlState.ts'

/**
 * Figure 8 of the Raft paper, built from four runs. Each of its two endings is run with and without the rule that a
 * leader commits only entries of its current term.
 */
export function RaftFigure8Page(props: LabPageProps) {
  const [state, set] = usePageState(props, raftFigure8UrlCodec)
  const goTo = (part: RaftFigure8PanelLetter) => () => set({ part })
  const [back, forward] = [-1, 1]
    .map((by) => RAFT_FIGURE8_PANEL_LETTERS[RAFT_FIGURE8_PANEL_LETTERS.indexOf(state.part) + by])
    .map((part) => part && goTo(part))
  useTimelineKeyboardShortcuts({ back, forward, toStart: goTo('a'), toEnd: goTo('e') })
  const runsByRule = useFigure8Runs()
  if (runsByRule === undefined) return null
  const runs = runsByRule[state.line]
  const panels = RAFT_FIGURE8_PANEL_LETTERS.map((part) => buildRaftFigure8Panel(runs, part))
  const chosen = buildRaftFigure8Panel(runs, state.part)
  const outcomes = <RaftFigure8OutcomeTable runsByRule={runsByRule} state={state} />
  return (
    <CalculatorPage
      title="Figure 8 of the Raft paper"
      sentence={narrateFigure8Panel(runs, chosen)}
      nodes={namesOfItems(chosen.rows)}
      figure={() => (
        <div className={styles.figureArea} data-flows>
          <div className={styles.figure}>
            {panels.map((panel) => (
              <RaftFigure8Panel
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
          <RaftFigure8LogTable panels={panels} />
          {outcomes}
        </>
      }
      tools={
        <div className={styles.switch}>
          Commit only current-term entries
          <SegmentedControl
            label="Current-term rule"
            options={CURRENT_TERM_RULE_ON_OFF_LABELS}
            value={state.line}
            onChange={(line) => set({ line })}
          />
        </div>
      }
      sidebar={<RaftFigure8Sidebar runs={runs} part={state.part} />}
    />
  )
}

function useFigure8Runs(): RaftFigure8RunsByCommitRule | undefined {
  const [runsByRule, setRunsByRule] = useState<RaftFigure8RunsByCommitRule>()
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      const files = await Promise.all(RAFT_FIGURE8_SCENARIO_NAMES.map(loadBuiltInScenario))
      if (isCanceled()) return
      const failed = files.find((file) => !file.ok)
      if (failed)
        useNotices
          .getState()
          .show({ kind: 'error', clearsOnNavigation: true, title: 'Figure 8 could not be loaded', lines: failed.lines })
      else
        setRunsByRule(recordRaftFigure8Runs(files.flatMap((file) => (file.ok ? [file.scenario as RaftScenario] : []))))
    })
  }, [])
  return runsByRule
}
