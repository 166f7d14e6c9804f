import { readFileSync } from 'node:fs'
import { expect, open, test } from './support/fixtures.ts'
import { plainNarration } from './support/model.ts'

const LINKS = JSON.parse(readFileSync('test/released/da0b3566-exercise-links.json', 'utf8'))

test('the exercise links of version 1.1 open with the same answers', async ({ page }) => {
  for (const { link, says } of LINKS.filter(({ link }) => !link.startsWith('#/practice/'))) {
    await open(page, link)
    await expect(plainNarration(page), link).toHaveText(says)
  }
})

test('a link to a problem type with own values leads to its topic’s form with the same values', async ({ page }) => {
  for (const { link, fields } of LINKS.filter(({ link }) => link.startsWith('#/practice/'))) {
    await page.goto(link)
    for (const [label, text] of Object.entries<string>(fields))
      await expect(page.getByRole('textbox', { name: label.replace(/ \(.*/, '') }).first(), link).toHaveValue(text)
  }
})
