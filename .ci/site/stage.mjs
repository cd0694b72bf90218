// Prepares mdBook's input in the given directory: the pages that docs/README.md lists, with their
// links adapted to the site, and the navigation. Fails if a page in docs is not listed.
import fs from 'node:fs';
import { posix as path } from 'node:path';

const INDEX = 'docs/README.md';
const LINK = /(!?)\[((?:[^[\]]|\[[^[\]]*\])*)\]\(([^)\s]+)\)/g;
const CODE = /^ *```[^]*?^ *```|`[^`\n]*`/gm;

const book = process.argv[2];
const filesUrl = process.env.SITE_FILES_URL;

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

/**
 * @param {string} directory
 * @returns {string[]}
 */
function filesIn(directory) {
  return fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(directory, entry.name);
    return entry.isDirectory() ? filesIn(file) : [file];
  });
}

/**
 * Returns where a file of the repository is on the site.
 * @param {string} file
 */
function onSite(file) {
  const moved = file.startsWith('docs/') ? file.slice('docs/'.length) : `project/${file}`;
  return moved.replace(/README\.md$/, 'index.md');
}

/**
 * Reads the navigation from the index: "##" starts a part, "###" a folded group, and the first
 * link to a page is its entry.
 * @returns {{summary: string, pages: Set<string>}} SUMMARY.md, and the files that it lists
 */
function readIndex() {
  const pages = new Set([INDEX]);
  const summary = ['[Overview](index.md)'];
  let indent = '';
  const text = fs.readFileSync(INDEX, 'utf8');
  for (const line of text.slice(text.indexOf('\n## ')).split('\n')) {
    const heading = /^(###?) (.*)/.exec(line);
    if (heading?.[1] === '##') {
      summary.push('', `# ${heading[2]}`, '');
      indent = '';
    } else if (heading) {
      summary.push(`- [${heading[2]}]()`);
      indent = '  ';
    }
    for (const [, , title, target] of line.matchAll(LINK)) {
      const file = path.join('docs', target);
      if (file.endsWith('.md') && !pages.has(file) && fs.existsSync(file)) {
        pages.add(file);
        summary.push(`${indent}- [${title}](${onSite(file)})`);
      }
    }
  }
  return { summary: summary.join('\n') + '\n', pages };
}

/**
 * Points a page's relative links to the site's files, or else to the repository's.
 * @param {string} page
 * @param {Set<string>} published the repository's files that are on the site
 */
function withSiteLinks(page, published) {
  const text = fs.readFileSync(page, 'utf8');
  const code = [...text.matchAll(CODE)];
  return text.replace(LINK, (link, image, title, target, at) => {
    if (/^([a-z]+:|#)/.test(target) || code.some((span) => span.index < at && at < span.index + span[0].length)) {
      return link;
    }
    const [name, anchor] = target.split(/(?=#)/);
    const file = path.join(path.dirname(page), name);
    if (published.has(file)) {
      return `${image}[${title}](${path.relative(path.dirname(onSite(page)), onSite(file))}${anchor ?? ''})`;
    }
    if (!fs.existsSync(file)) {
      fail(`${page}: the link to ${target} leads to no file`);
    }
    if (filesUrl) {
      return `[${title}](${filesUrl}/${file}${anchor ?? ''})`;
    }
    return title.includes(file) ? title : `${title} (\`${file}\`)`;
  });
}

/**
 * @param {string} file relative to the book
 * @param {string | Buffer} content
 */
function write(file, content) {
  fs.mkdirSync(path.dirname(path.join(book, file)), { recursive: true });
  fs.writeFileSync(path.join(book, file), content);
}

const { summary, pages } = readIndex();
const pictures = filesIn('docs').filter((file) => !file.endsWith('.md'));
const published = new Set([...pages, ...pictures]);

for (const file of filesIn('docs').filter((each) => !published.has(each))) {
  fail(`${file} is not listed in ${INDEX}`);
}

fs.rmSync(path.join(book, 'src'), { recursive: true, force: true });
write('src/SUMMARY.md', summary);
pages.forEach((page) => write(`src/${onSite(page)}`, withSiteLinks(page, published)));
pictures.forEach((file) => write(`src/${onSite(file)}`, fs.readFileSync(file)));
['book.toml', 'site.css'].forEach((file) => write(file, fs.readFileSync(`.ci/site/${file}`)));
write('theme/favicon.svg', fs.readFileSync('src/main/resources/console/mark.svg'));
