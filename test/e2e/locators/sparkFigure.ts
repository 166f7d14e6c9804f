// The lineage graph of the Spark lab.
import type { Scope } from './common.ts'

export const sparkFigure = {
  partitions: (scope: Scope, status: string) =>
    scope.locator(`[data-figure] [data-partition] > [data-status=${status}]`),
  recomputed: (scope: Scope) => scope.locator('[data-figure] [data-partition]:has([data-recomputed])'),
  rdd: (scope: Scope, id: number) => scope.locator(`[data-figure] [data-rdd="${id}"]`),
  fold: (scope: Scope, side: 'earlier' | 'later') => scope.locator(`[data-fold=${side}]`),
  results: (scope: Scope) => scope.locator('[data-figure] [data-action-results]'),
}
