import type { Page } from '@playwright/test'
import { TABLE_VIEW } from '../locators/topics.ts'
import { setLayer } from './stageMenus.ts'

/** A node's pointers as the page shows them; `null` is nil. */
export interface Pointers {
  readonly succ: number | null
  readonly pred: number | null
}

/** Switches between the table view and the figure. */
export async function setTableView(page: Page, on = true) {
  await setLayer(page, TABLE_VIEW, on)
}

/** Returns a node's current pointers from the table view of Chord. */
export function pointersOf(page: Page, node: number): Promise<Pointers | undefined> {
  return page.locator('[data-ring-table]').evaluate((table: HTMLElement, id) => {
    const row = table.querySelector(`[data-row="${id}"]`)
    if (row === null) return undefined
    const read = (field: string) => {
      const cell = row.querySelector(`[data-field="${field}"]`)
      const current = cell.querySelector('b') ?? cell
      return /\d/.test(current.textContent) ? Number(current.textContent) : null
    }
    return { succ: read('successor'), pred: read('predecessor') }
  }, node)
}
