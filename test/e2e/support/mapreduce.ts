import type { Page } from '@playwright/test'
import { mapReduceContents } from '../../../src/labs/mapreduce/contents.ts'
import { publicText } from '../../support/scenarios.ts'
import { common } from '../locators/common.ts'
import { job } from '../locators/mapreduce.ts'
import { expect } from './fixtures.ts'
import { openFromTopicPage } from './header.ts'
import type { RunModel } from './model.ts'
import { clickMoreAction } from './stageMenus.ts'
import { expectStep, lastStep } from './stepping.ts'

export const openFunctions = (page: Page) => clickMoreAction(page, job.functionsMenu(page).last())

/** Moves the step slider, once the whole run is recorded. */
export async function seek(page: Page, step: number) {
  await lastStep(page)
  await common.stepSlider(page).fill(String(step))
  await expectStep(page, step)
}

/** Returns the first step that runs a line of the listing, at `node` if one is given. */
export const stepOnLine = (model: RunModel, line: string, node?: string) =>
  model.findStep((step) => (node === undefined || step.node === node) && step.notes.some((note) => note.line === line))

/** Opens a scenario or page of the lab through the topic's page, and returns its title. */
export async function openFromPicker(page: Page, name: string): Promise<string> {
  const { title } = mapReduceContents.pages.find(({ id }) => id === name) ?? JSON.parse(publicText(name))
  await openFromTopicPage(page, `/mapreduce/${name}`)
  return title
}

/** Expects the words of an output file in the figure, each followed by its count. */
export async function expectOutput(page: Page, index: number, pairs: string) {
  await expect(job.output(page, index)).toHaveText(new RegExp(`${index}\\W*${pairs}$`))
}
