-- Presses Neovim's default keys in the project of project.ts, and prints what it saw as JSON.
local seen = {}

local function wait(what, condition)
  assert(vim.wait(60000, condition, 20), 'timed out: ' .. what)
end

local function press(keys)
  vim.api.nvim_feedkeys(vim.keycode(keys), 'mtx', false)
end

local function attached()
  wait('the server', function() return #vim.lsp.get_clients({ bufnr = 0 }) > 0 end)
end

local function diagnostics(count)
  wait('diagnostics', function() return #vim.diagnostic.get(0) == count end)
  local lines = vim.tbl_map(function(each)
    return (each.lnum + 1) .. ' ' .. each.message
  end, vim.diagnostic.get(0))
  table.sort(lines)
  return lines
end

-- Returns the place in another file to which the keys lead.
local function jump(keys)
  local before = vim.api.nvim_get_current_buf()
  press(keys)
  wait(keys, function() return vim.api.nvim_get_current_buf() ~= before end)
  attached()
  return vim.fn.expand('%:t') .. ':' .. vim.fn.line('.')
end

vim.cmd.edit('specs/Queue.tla')
attached()
press('13Gcc<Esc>14Gf=x')
seen.diagnostics = diagnostics(2)

press('7G0fRK')
wait('hover', function() return vim.b.lsp_floating_preview ~= nil end)
local popup = vim.api.nvim_win_get_buf(vim.b.lsp_floating_preview)
seen.hover = table.concat(vim.api.nvim_buf_get_lines(popup, 0, -1, false), '\n')

seen.definition = jump('<C-]>')
jump('<C-t>')
seen.code = jump('6G0gri')
seen.action = jump('1G0fP<C-]>')

press('gO')
wait('the outline', function() return vim.bo.buftype == 'quickfix' end)
seen.outline = table.concat(vim.fn.getline(1, '$'), '\n')
vim.cmd.close()

vim.cmd('edit!')
vim.cmd.edit('specs/Queue.cfg')
attached()
press('3G0fux')
wait('the typo', function()
  return vim.iter(vim.diagnostic.get(0)):any(function(each) return each.lnum == 2 end)
end)
seen.config = diagnostics(1)

io.stdout:write(vim.json.encode(seen))
vim.cmd('qall!')
