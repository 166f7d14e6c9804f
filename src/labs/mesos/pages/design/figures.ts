import { fillClusterByRule, getLargeTaskSizes } from '../../../../page-models/mesos/design/manualOffers.ts'
import type {
  MESOS_DESIGN_SLIDER_RANGES,
  MesosDesignFigureName,
  MesosDesignUrlState,
} from '../../../../page-models/mesos/design/urlState.ts'
import { getRunWithOfferTimeout, getRunWithTaskLength } from '../../../../page-models/mesos/design/waitingRuns.ts'
import { buildAllocationCostFigure } from './allocationCostFigure.tsx'
import { buildFairnessMapFigure } from './fairnessMapFigure.tsx'
import { buildJobsAndExecutorsFigure } from './frameworkFigure.tsx'
import { buildFairnessFigure, buildManualOffersFigure } from './manualOffersFigure.tsx'
import { buildMultiprogrammingFigure } from './multiprogrammingFigure.tsx'
import { buildOfferCycleFigure } from './offerCycleFigure.tsx'
import type { MesosDesignFigure } from './panel.tsx'
import { buildPlacementRulesFigure } from './placementRulesFigure.tsx'
import { buildQueueFigure } from './queueFigure.tsx'
import {
  buildGlobalSchedulerFigure,
  buildScheduleComparisonFigure,
  buildTwoLevelSchedulingFigure,
} from './schedulerFigures.tsx'
import { buildUtilizationFigure } from './utilizationFigure.tsx'
import { buildWaitingFigure } from './waitingFigure.tsx'

interface FigureEntry {
  readonly title: string
  /** The setting that the user can change in this figure. */
  readonly setting?: 'time' | 'load' | 'stage' | 'offers' | 'rule' | 'sizes' | keyof typeof MESOS_DESIGN_SLIDER_RANGES
  build(state: MesosDesignUrlState): MesosDesignFigure
}

/** The figures in the order of the page's menu. */
export const MESOS_DESIGN_FIGURES_BY_NAME: Readonly<Record<MesosDesignFigureName, FigureEntry>> = {
  jobs: { title: 'Frameworks, jobs and tasks', build: () => buildJobsAndExecutorsFigure(false) },
  executors: { title: 'Executors', build: () => buildJobsAndExecutorsFigure(true) },
  demand: {
    title: 'Tasks to place',
    setting: 'time',
    build: ({ now_s }) => buildQueueFigure('demand', now_s),
  },
  queues: {
    title: 'Waiting tasks, partitioned',
    setting: 'time',
    build: ({ now_s }) => buildQueueFigure('queues', now_s),
  },
  partition: {
    title: 'Static partitioning',
    setting: 'time',
    build: ({ now_s }) => buildUtilizationFigure(false, now_s),
  },
  shared: {
    title: 'Partitioned vs. shared',
    setting: 'split',
    build: ({ now_s, split }) => buildUtilizationFigure(true, now_s, split),
  },
  multiprogramming: {
    title: 'Multiprogramming',
    setting: 'time',
    build: ({ now_s }) => buildMultiprogrammingFigure(now_s),
  },
  scale: { title: 'Scalability', build: buildAllocationCostFigure },
  rules: {
    title: 'Placement rules',
    setting: 'stage',
    build: ({ stage }) => buildPlacementRulesFigure(stage),
  },
  global: { title: 'Global scheduler', setting: 'load', build: ({ load }) => buildGlobalSchedulerFigure(load, false) },
  'global-cost': {
    title: 'Cost of a global scheduler',
    setting: 'load',
    build: ({ load }) => buildGlobalSchedulerFigure(load, true),
  },
  'two-level': {
    title: 'Two-level scheduler',
    setting: 'load',
    build: ({ load }) => buildTwoLevelSchedulingFigure(load),
  },
  'offers-vs-global': {
    title: 'Mesos vs. global scheduler',
    setting: 'load',
    build: ({ load }) => buildScheduleComparisonFigure('global', load),
  },
  'offers-vs-static': {
    title: 'Mesos vs. static partitioning',
    setting: 'load',
    build: ({ load }) => buildScheduleComparisonFigure('static', load),
  },
  'own-rules': {
    title: 'Placement rules in Mesos',
    build: () => buildPlacementRulesFigure('supported', true),
  },
  cycle: { title: 'The offer cycle', build: buildOfferCycleFigure },
  turns: {
    title: 'Taking turns',
    build: ({ hadoop, pregel, offer }) =>
      buildFairnessFigure(fillClusterByRule('turns', [hadoop, pregel]), offer, true),
  },
  fairness: {
    title: 'Allocation rules',
    setting: 'rule',
    build: ({ rule, hadoop, pregel, offer }) => buildFairnessFigure(fillClusterByRule(rule, [hadoop, pregel]), offer),
  },
  'fairness-map': { title: 'Where each rule is unfair', setting: 'sizes', build: buildFairnessMapFigure },
  'large-tasks': {
    title: 'DRF with large tasks',
    setting: 'memory_gb',
    build: ({ memory_gb, offer }) => buildFairnessFigure(fillClusterByRule('drf', getLargeTaskSizes(memory_gb)), offer),
  },
  master: { title: 'Make the offers', setting: 'offers', build: ({ offers }) => buildManualOffersFigure(offers) },
  'task-length': {
    title: 'Task length',
    setting: 'length_s',
    build: ({ length_s }) => buildWaitingFigure(getRunWithTaskLength(length_s), length_s),
  },
  timeout: {
    title: 'Offer timeout',
    setting: 'timeout_s',
    build: ({ timeout_s }) => buildWaitingFigure(getRunWithOfferTimeout(timeout_s)),
  },
}
