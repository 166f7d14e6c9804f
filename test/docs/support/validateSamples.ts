import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { transformWithOxc } from 'vite'
import { errorsFromSchemaIssues, formatErrorLines } from '../../../src/engine/scenario/createExpectedGotError.ts'
import { isObject } from '../../../src/engine/scenario/schemaHelpers.ts'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { publicText, validationErrors } from '../../support/scenarios.ts'
import { parseJsonValues } from './output.ts'
import { codeOf, type Page, ROOT, type Sample, samplesOf } from './pages.ts'

/** A sample with a `file` attribute belongs to an example lab, which the simulator does not include. */
export const isScenario = ({ language, attributes, text }: Sample): boolean =>
  language === 'json' && !('output' in attributes || 'file' in attributes) && /"schema":\s*"clusterscope\/1"/.test(text)

export const isScript = ({ language }: Sample): boolean => language === 'js' || language === 'ts'

/** Compiles a script to JavaScript. Rejects on a syntax error. */
export async function compile({ language, text }: Sample): Promise<string> {
  return (await transformWithOxc(text, `sample.${language}`)).code
}

/** Names a sample in a failure message. */
export const formatSample = ({ language, text }: Sample): string =>
  `${language} block "${text.replace(/\s+/g, ' ').slice(0, 60)}"`

/** Checks a fragment against the schema alone, because the nodes that it names may be defined elsewhere. */
function checkFragment(field: 'config' | 'actions', lab: string, text: string): string[] {
  const isHdfs = lab === 'hdfs'
  const format = scenarioFormats[isHdfs ? 'mapreduce' : lab]
  if (format === undefined) return [`no such lab: ${lab}`]
  const { lesson: _, ...base } = JSON.parse(publicText(isHdfs ? 'mapreduce-hdfs-write' : `${lab}-new`))
  const parsed: unknown = JSON.parse(text)
  const value = isObject(parsed) && field in parsed ? parsed[field] : parsed
  // The base scenario supplies the required fields that a fragment omits.
  const document =
    field === 'config'
      ? { ...base, config: isObject(value) ? { ...base.config, ...value } : value }
      : { ...base, actions: [value].flat() }
  const result = v.safeParse(format.schema, format.resolve?.(document).document ?? document)
  return result.success ? [] : formatErrorLines(errorsFromSchemaIssues(result.issues))
}

async function validateSample(sample: Sample): Promise<string[]> {
  const { config, actions } = sample.attributes
  if (config !== undefined) return checkFragment('config', config, sample.text)
  if (actions !== undefined) return checkFragment('actions', actions, sample.text)
  if (isScenario(sample)) return validationErrors(sample.text)
  if (sample.language === 'json') parseJsonValues(sample.text)
  if (isScript(sample)) await compile(sample)
  return []
}

/** Checks the syntax of JSON and scripts, and validates scenarios and their fragments. It runs nothing. */
export async function validateSamples(page: Page): Promise<string[]> {
  const problems: string[] = []
  for (const sample of samplesOf(page)) {
    const found = await validateSample(sample).catch((error: unknown) => [String(error)])
    problems.push(...found.map((problem) => `${formatSample(sample)}: ${problem}`))
  }
  return problems
}

export function checkNpmScripts(page: Page): string[] {
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  return codeOf(page)
    .flatMap((code) => [...code.matchAll(/\bnpm run (?:-s )?([a-z][\w:-]*)/g)])
    .filter(([, name = '']) => !Object.hasOwn(scripts, name))
    .map(([command]) => `${command}: no such script`)
}
