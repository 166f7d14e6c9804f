import { Fragment, type KeyboardEvent, useMemo } from 'react'
import { replayManualOffers } from '../../../../page-models/mesos/design/manualOffers.ts'
import {
  EXAMPLE_TASK_LIMITS,
  MAX_EXAMPLE_OFFERS,
  MESOS_DESIGN_SLIDER_RANGES,
  MESOS_DESIGN_TIME_SLIDER_MAX_s,
} from '../../../../page-models/mesos/design/urlState.ts'
import { mapRecordValues } from '../../../../protocols/collections.ts'
import { isNarrowBox, type Size } from '../../../../scene/graphics/figureSpace.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../../ui/controls/LabeledSelect.tsx'
import { NumberStepper } from '../../../../ui/controls/NumberStepper.tsx'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageBox } from '../../../../ui/page/pageBox.ts'
import { usePermissions } from '../../../../ui/page/usePermissions.ts'
import { useScreenToggles } from '../../../../ui/page/useScreenToggles.ts'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { VERTICAL_ARROW_DIRECTIONS } from '../../../../ui/verticalArrowKeys.ts'
import type { LabPageProps } from '../../../lab.ts'
import { SCHEDULER_WORKLOAD_LABELS } from '../schedulers/labels.ts'
import { ALLOCATION_RULE_LABELS } from './fairnessMapFigure.tsx'
import { MESOS_DESIGN_FIGURES_BY_NAME } from './figures.ts'
import styles from './MesosDesignPage.module.css'
import { choosePanelArrangement, DESIGN_PANEL_SIZE } from './panel.tsx'
import { useMesosDesignState } from './useMesosDesignState.ts'

const FIGURE_TITLES = mapRecordValues(MESOS_DESIGN_FIGURES_BY_NAME, ({ title }) => title)
const STAGE_LABELS = {
  absent: 'Not needed yet',
  arrived: 'Needed',
  stuck: 'Ignored',
  supported: 'Supported',
}
const SIZE_FIELDS = [
  ['hadoop', 'Hadoop'],
  ['pregel', 'Pregel'],
] as const
const SIZE_UNITS = [
  ['cpus', 'CPUs'],
  ['mem_gb', 'GB'],
] as const
const SLIDER_UNITS = { split: 'of 4', length_s: 's', timeout_s: 's', memory_gb: 'GB' }
const SLIDER_LABELS = {
  split: 'Hadoop’s machines',
  length_s: 'Task length',
  timeout_s: 'Offer timeout',
  memory_gb: 'Hadoop’s task size',
}
/** In a narrow box, the task panel would cover the last row of a taller chart. */
const MAX_TASK_CHART_HEIGHTS: Partial<Record<string, number>> = {
  length_s: 275,
  timeout_s: 275,
}

/** Shows the arguments for sharing a cluster through resource offers, one figure at a time (CS162 slides 49 to 58). */
export function MesosDesignPage(props: LabPageProps) {
  const [state, set, passedCounterexample, { rules = true, sizes = true }] = useMesosDesignState(props)
  const needsControls = useScreenToggles().controls ?? false
  // A task or a chapter's screen is about one figure, so the student cannot choose another.
  const isTask = !usePermissions().canExplore || needsControls
  const { title, setting, build } = MESOS_DESIGN_FIGURES_BY_NAME[state.figure]
  const {
    sentence,
    panels,
    stackedPanels = panels,
    stackedHeights,
    draw,
    table,
    offerCount,
  } = useMemo(() => build(state), [build, state])
  // Other settings lead to other offers, so the figure returns to the result.
  const setAndShowResult = (changes: Partial<typeof state>) => set({ ...changes, offer: MAX_EXAMPLE_OFFERS + 1 })
  // As in the figure of a run, the drawing is one tab stop. The position after the last offer shows the result.
  const offerSelectionProps = offerCount !== undefined && {
    tabIndex: 0,
    'aria-label': `${title}. Use the up and down arrow keys to select an offer.`,
    onKeyDown(event: KeyboardEvent) {
      const move = VERTICAL_ARROW_DIRECTIONS[event.key]
      if (move === undefined) return
      event.preventDefault()
      const positions = offerCount + 1
      const offer = ((Math.min(state.offer, positions) - 1 + move + positions) % positions) + 1
      set({ offer: offer > offerCount ? MAX_EXAMPLE_OFFERS + 1 : offer })
    },
  }
  // Stacked panels need scrolling, so only a narrow page stacks them, and not a wide page beside a question.
  const isNarrow = usePageBox(isNarrowBox)
  const isFixed = usePageBox((box) => box.isFixed)
  const hasSlider = setting === 'split' || setting === 'length_s' || setting === 'timeout_s' || setting === 'memory_gb'
  const drawFigure = (box: Size) => {
    const maxHeight = (isNarrow && isTask && setting && MAX_TASK_CHART_HEIGHTS[setting]) || Infinity
    const arrangement = isNarrow ? 'stacked' : isFixed ? choosePanelArrangement(box, stackedHeights) : 'sideBySide'
    const heightOf = (i: number) => (arrangement === 'stacked' && stackedHeights?.[i]) || DESIGN_PANEL_SIZE.height
    const shownPanels = { sideBySide: panels, stacked: stackedPanels, firstOnly: panels.slice(0, 1) }[arrangement]
    return (
      <div
        className={styles.panels}
        role="img"
        aria-label={title}
        {...offerSelectionProps}
        data-design-figure={state.figure}
        data-arrangement={arrangement}
        data-flows={(isNarrow && !draw) || undefined}
      >
        {draw ? (
          <svg aria-hidden="true">
            <g fontWeight={450}>{draw({ ...box, height: Math.min(box.height, maxHeight) }, set)}</g>
          </svg>
        ) : (
          shownPanels.map((panel, i) => (
            <svg key={i} viewBox={`0 0 ${DESIGN_PANEL_SIZE.width} ${heightOf(i)}`} aria-hidden="true">
              {panel}
            </svg>
          ))
        )}
      </div>
    )
  }
  const controls = (
    <div className={styles.tools} data-aside={!needsControls || undefined}>
      {!isTask && (
        <LabeledSelect
          label="Figure"
          options={FIGURE_TITLES}
          value={state.figure}
          onChange={(figure) => set({ figure })}
        />
      )}
      {setting === 'load' && (
        <LabeledSelect
          label="Workload"
          options={SCHEDULER_WORKLOAD_LABELS}
          value={state.load}
          onChange={(load) => set({ load })}
        />
      )}
      {setting === 'stage' && (
        <LabeledSelect
          label="Pregel’s new rule"
          options={STAGE_LABELS}
          value={state.stage}
          onChange={(stage) => set({ stage })}
        />
      )}
      {setting === 'offers' && (
        <>
          {replayManualOffers(state.offers).frameworks.map(({ name, fits }) => (
            <Button key={name} disabled={!fits} onClick={() => set({ offers: state.offers + name[0] })}>
              Offer to {name}
            </Button>
          ))}
          <Button disabled={!state.offers} onClick={() => set({ offers: state.offers.slice(0, -1) })}>
            Undo
          </Button>
          {!isTask && <Button onClick={() => set({ offers: '' })}>Start over</Button>}
        </>
      )}
      {setting === 'rule' && rules && (
        <SegmentedControl
          label="Rule"
          options={ALLOCATION_RULE_LABELS}
          value={state.rule}
          onChange={(rule) => setAndShowResult({ rule })}
        />
      )}
      {(setting === 'rule' || setting === 'sizes') && sizes && (
        <div className={styles.sizes}>
          {SIZE_FIELDS.map(([field, name]) => (
            <Fragment key={field}>
              <b>{name}</b>
              {SIZE_UNITS.map(([kind, unit]) => (
                <NumberStepper
                  key={kind}
                  title={`${unit} of each task of ${name}`}
                  label={unit}
                  value={state[field][kind]}
                  max={EXAMPLE_TASK_LIMITS[kind]}
                  onChange={(amount) => setAndShowResult({ [field]: { ...state[field], [kind]: amount } })}
                />
              ))}
            </Fragment>
          ))}
        </div>
      )}
      {setting === 'rule' && passedCounterexample && (
        <Button weight="solid" onClick={() => setAndShowResult(passedCounterexample)}>
          You passed a counterexample. Go back
        </Button>
      )}
      {hasSlider && (
        <div className={styles.time}>
          <ParameterSlider
            description={SLIDER_LABELS[setting]}
            {...MESOS_DESIGN_SLIDER_RANGES[setting]}
            value={state[setting]}
            text={`${state[setting]} ${SLIDER_UNITS[setting]}`}
            onChange={(value) => setAndShowResult({ [setting]: value })}
          />
        </div>
      )}
      {/* In a task, the user selects an offer in the figure, or reads the table view. */}
      {offerCount !== undefined && !isTask && (
        <div className={styles.offer}>
          <ParameterSlider
            description="Offer"
            max={offerCount + 1}
            value={Math.min(state.offer, offerCount + 1)}
            text={state.offer > offerCount ? 'End' : String(state.offer)}
            onChange={(offer) => set({ offer })}
          />
        </div>
      )}
      {setting === 'time' && (
        <div className={styles.time}>
          <ParameterSlider
            description="time in seconds"
            min={0}
            max={MESOS_DESIGN_TIME_SLIDER_MAX_s}
            value={state.now_s}
            onChange={(now_s) => set({ now_s })}
          />
        </div>
      )}
    </div>
  )
  return (
    <CalculatorPage
      title="The design of Mesos"
      sentence={sentence}
      figure={drawFigure}
      table={<DataTable caption={title} {...table} />}
      tools={controls}
      areToolsForTask={isTask}
    />
  )
}
